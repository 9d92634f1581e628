/** The items of the algorithm menu: five cards, the other algorithms by group, and the user's own. */
import { Code, PenLine } from 'lucide-react';
import type { ReactNode } from 'react';
import { Fragment } from 'react';
import { useTranslation } from 'react-i18next';
import { menuGroups } from '../../../scenario/library/algorithmCatalog';
import { MenuSection } from '../../components/Menu';
import { chooseAlgorithm, getChosenEntryId } from '../../state/actions/chooseAlgorithm';
import { openProgramEditor } from '../../state/actions/editorActions';
import { useApp } from '../../state/context/appContext';
import { pageStore } from '../../state/stores/globalUiStore';
import { ALGORITHM_PICTURES } from './algorithmPictures';
import { PageActionMenuItem, PageMenuChoices, PageMenuItem } from './pageMenuItems';
import './algorithmMenu.css';

export function AlgorithmMenuItems(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  return (
    <>
      {menuGroups.map(({ name: group, algorithms }, index) => (
        <Fragment key={group}>
          <PageMenuChoices
            label={group}
            choices={algorithms.map(({ id, name, summary }) => ({
              id,
              label: name,
              description: summary,
              picture: ALGORITHM_PICTURES[id],
            }))}
            selected={getChosenEntryId(app)}
            onSelect={(id) =>
              chooseAlgorithm(
                app,
                algorithms.find((entry) => entry.id === id)!,
              )
            }
          />
          {index === 0 && <PageActionMenuItem action="compareFive" />}
        </Fragment>
      ))}
      <MenuSection label={t('algorithms.own')}>
        <PageMenuItem
          label={t('algorithms.newExercise')}
          icon={PenLine}
          onAction={() => pageStore.setState({ dialog: 'exercise' })}
        />
        <PageMenuItem
          label={t('algorithms.write')}
          icon={Code}
          onAction={() => openProgramEditor(app)}
        />
      </MenuSection>
    </>
  );
}
