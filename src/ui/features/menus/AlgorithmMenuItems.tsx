/** The items of the algorithm picker: the algorithms by group, each with its summary. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { groupAlgorithms } from '../../../scenario/algorithmCatalog';
import { MenuSection } from '../../components/Menu';
import { useApp } from '../../state/context/appContext';
import { pageStore } from '../../state/stores/globalUiStore';
import { PageMenuChoices, PageMenuItem } from './pageMenuItems';
import { openProgramEditor } from '../../state/actions/editorActions';
import './algorithmMenu.css';

export function AlgorithmMenuItems(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { session, controls, algorithms } = app;
  const selected = session.scenario.algorithm;
  // Choosing the current algorithm again must not discard the run.
  const select = (algorithm: string): void => {
    if (algorithm !== selected) controls.edit({ algorithm });
  };
  return (
    <>
      {groupAlgorithms(algorithms).map((group) => (
        <PageMenuChoices
          key={group.name}
          label={group.name}
          choices={group.algorithms.map(({ id, name, summary }) => ({
            id,
            label: name,
            description: summary,
          }))}
          selected={selected}
          onSelect={select}
        />
      ))}
      <MenuSection label={t('algorithms.own')}>
        <PageMenuItem label={`${t('key.program')}…`} onAction={() => openProgramEditor(app)} />
        <PageMenuItem
          label={t('title.newExercise')}
          onAction={() => pageStore.setState({ dialog: 'exercise' })}
        />
      </MenuSection>
    </>
  );
}
