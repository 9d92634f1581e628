/**
 * The page header: the title, the cluster's setup and the main destinations. On narrow screens,
 * everything but the algorithm and Learn moves into the More menu.
 */
import { ArrowLeft, ChevronDown } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { pageStore } from '../state/stores/globalUiStore';
import { useApp } from '../state/context/appContext';
import { useLessonLayout } from '../state/context/lessonLayout';
import { Button } from '../components/Button';
import { ActionButton } from '../features/actions/ActionButton';
import { MenuButton } from '../features/menus/MenuButton';
import { MoreButton } from '../features/menus/MoreButton';
import { AlgorithmPicker, NodeCountPicker } from '../features/settings/RunSetupPickers';
import { ScenarioTitle } from './ScenarioTitle';

export function PageHeader(): ReactNode {
  const { t } = useTranslation();
  const dialog = useStore(pageStore, (state) => state.dialog);
  return (
    <header className="title-row">
      <ScenarioTitle />
      <AlgorithmPicker />
      <div className="title-row__wide">
        <NodeCountPicker />
        <ActionButton action="setup" showLabel expanded={dialog === 'setup'} />
      </div>
      <span className="title-row__gap" />
      <LearnButton />
      <div className="title-row__wide">
        <ActionButton action="scenarios" showLabel expanded={dialog === 'scenarios'} />
        <MenuButton menu="tools" label={t('tools.group')}>
          {t('tools.group')}
          <ChevronDown size={16} aria-hidden />
        </MenuButton>
        <ActionButton action="share" showLabel expanded={dialog === 'share'} />
      </div>
      <MoreButton />
    </header>
  );
}

/**
 * The Learn button opens the list of lessons. If a lesson is in progress behind the full page, the
 * button returns to that lesson instead.
 */
function LearnButton(): ReactNode {
  const { t } = useTranslation();
  const { stores } = useApp();
  const isLibraryOpen = useStore(pageStore, ({ dialog }) => dialog === 'lessons');
  if (useLessonLayout() !== 'exploring') {
    return (
      <ActionButton
        action="lessons"
        expanded={isLibraryOpen}
        showLabel
        className="title-row__learn"
        tip={t('title.learnTip')}
      />
    );
  }
  const returnToLesson = (): void => {
    stores.lesson.setState({ isExploring: false });
    stores.view.setState({ panel: null, timeline: false });
  };
  return (
    <Button
      variant="primary"
      className="title-row__lesson"
      icon={ArrowLeft}
      onPress={returnToLesson}
    >
      {t('title.backToLesson')}
    </Button>
  );
}
