/**
 * The page header: algorithm, node count, seed and the main actions. On narrow screens, everything
 * but the algorithm moves into the More dialog.
 */
import { Ellipsis } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { pageStore } from '../state/stores/pageStore';
import { useApp } from '../state/context/app';
import { isEditingLesson } from '../state/stores/lessonStore';
import { ActionButton } from '../features/actions/ActionButton';
import { ScenarioTitle } from './ScenarioTitle';
import { Button } from '../components/Button';
import {
  AlgorithmPicker,
  NodesPicker,
  SeedField,
  ThemeToggle,
  openDialog,
} from '../features/settings/RunPickers';

export function PageHeader(): ReactNode {
  const { t } = useTranslation();
  const dialog = useStore(pageStore, (state) => state.dialog);
  return (
    <header className="title-row">
      <ScenarioTitle />
      <AlgorithmPicker />
      <div className="title-row__wide">
        <NodesPicker />
        <SeedField />
        <ActionButton action="setup" iconSize={18} expanded={dialog === 'setup'} />
      </div>
      <span className="title-row__gap" />
      <HeaderActions />
      <div className="title-row__narrow">
        <Button
          label={t('title.more')}
          iconLabel={t('word.more')}
          icon={Ellipsis}
          expanded={dialog === 'more'}
          onPress={() => openDialog('more')}
        />
      </div>
    </header>
  );
}

function HeaderActions(): ReactNode {
  const { stores } = useApp();
  const dialog = useStore(pageStore, (state) => state.dialog);
  const writing = useStore(stores.lesson, isEditingLesson);
  return (
    <div className="title-row__wide">
      <ActionButton action="scenarios" showLabel iconSize={18} expanded={dialog === 'scenarios'} />
      <ActionButton
        action="share"
        showLabel
        className="button--told"
        iconSize={18}
        expanded={dialog === 'share'}
      />
      <ActionButton
        action="compare"
        showLabel
        className="button--told"
        iconSize={18}
        expanded={dialog === 'compare'}
      />
      <ActionButton action="present" showLabel className="button--told" iconSize={18} />
      <ActionButton action="write" iconSize={18} expanded={writing} />
      <ThemeToggle />
      <ActionButton action="palette" iconSize={18} expanded={dialog === 'palette'} />
      <ActionButton action="keys" className="title-row__keys" expanded={dialog === 'keys'} />
    </div>
  );
}
