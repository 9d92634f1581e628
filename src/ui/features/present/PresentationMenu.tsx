/** The overflow menu of the presentation's bar. */
import {
  Ellipsis,
  GalleryVertical,
  Gauge,
  ListOrdered,
  Minimize,
  NotebookText,
  PanelRight,
  Maximize,
  SlidersHorizontal,
  X,
} from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { DropdownButton, MenuChoices, MenuItem, Submenu } from '../../components/Menu';
import { getPageWidthAdjustedForTextSize } from '../../lib/pageWidth';
import { useApp } from '../../state/context/appContext';
import { useComparison } from '../../state/context/currentMode';
import { PageActionMenuItem } from '../menus/pageMenuItems';
import { isStepsOpen } from '../../state/actions/stepsActions';
import { goToLessonScene } from '../lesson/control/lessonController';
import { findRulesScene } from '../lesson/control/sceneDisplayRules';
import { SceneChoices } from '../lesson/player/SceneChoices';
import { presentLessonScene } from './presentationNavigation';
import { usePresenterFaults } from './usePresenterFaults';
import { useIsQuizOpen } from '../../state/stores/quizStore';
import { canBranch, canRedo } from '../../state/actions/branchActions';
import { getLessonStore } from '../../state/stores/lessonStore';
import { canExplore } from '../../state/context/canExplore';
import { presentationStore } from '../../state/stores/presentationStore';
import { PRESENTATION_SPEEDS } from './presentationSpeed';
import { enterFullscreen, exitFullscreen, isFullscreen } from './fullscreen';

/** Below this page width, presentationBar.css hides the fault buttons. */
const FAULT_BUTTONS_MIN_PX = 992;

export function PresentationMenu(): ReactNode {
  const { t } = useTranslation();
  return (
    <DropdownButton
      className="present-bar__more"
      label={t('title.more')}
      icon={Ellipsis}
      items={<Items />}
    />
  );
}

function Items(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { stores } = app;
  const faults = usePresenterFaults();
  const { isPuzzle } = app.guide.getState();
  const isSingle = useComparison() === null;
  const offersPanels = !useIsQuizOpen() && isSingle && !isPuzzle;
  const { active } = getLessonStore(app).getState();
  const rulesAt = active === null ? -1 : findRulesScene(active);
  return (
    <>
      {!isPuzzle && getPageWidthAdjustedForTextSize() < FAULT_BUTTONS_MIN_PX && (
        <>
          <PageActionMenuItem action="whatIf" icon={SlidersHorizontal} />
          {faults.map(({ run, ...fault }) => (
            <MenuItem key={fault.label} {...fault} onAction={run} />
          ))}
          <PageActionMenuItem action="undo" />
        </>
      )}
      {canRedo(app) && <PageActionMenuItem action="redo" />}
      {active !== null && (
        <Submenu label={t('present.scenes')} icon={GalleryVertical}>
          <SceneChoices
            scenes={active.loaded.lesson.scenes}
            at={active.at}
            onSelect={(at) => presentLessonScene(app, at)}
          />
        </Submenu>
      )}
      {rulesAt >= 0 && (
        <MenuItem
          label={t('present.rules')}
          icon={ListOrdered}
          onAction={() => goToLessonScene(app, rulesAt, active?.at)}
        />
      )}
      {!isPuzzle && (
        <Submenu label={t('pace.group')} icon={Gauge}>
          <MenuChoices
            label={t('present.speeds')}
            choices={PRESENTATION_SPEEDS.map((speed) => ({
              id: String(speed),
              label: t('present.speed', { speed }),
            }))}
            selected={String(presentationStore.getState().speed)}
            onSelect={(id) => presentationStore.setState({ speed: Number(id) })}
          />
        </Submenu>
      )}
      {offersPanels && (
        <PageActionMenuItem
          action="steps"
          {...(isStepsOpen(app) && { label: t('present.hideSteps') })}
        />
      )}
      {offersPanels && stores.view.getState().panel === null && (
        <MenuItem
          label={t('app.panels')}
          icon={PanelRight}
          onAction={() => stores.view.setState({ panel: 'overview' })}
        />
      )}
      {isSingle && canBranch(app) && <PageActionMenuItem action="quizMe" />}
      {canBranch(app) && canExplore(app) && <PageActionMenuItem action="compare" />}
      <PageActionMenuItem action="scenarios" />
      <PageActionMenuItem action="share" />
      <PageActionMenuItem action="notes" icon={NotebookText} />
      {document.fullscreenEnabled && (
        <MenuItem
          label={t(isFullscreen() ? 'present.window' : 'present.fullscreen')}
          icon={isFullscreen() ? Minimize : Maximize}
          onAction={() => void (isFullscreen() ? exitFullscreen() : enterFullscreen())}
        />
      )}
      <PageActionMenuItem action="present" label={t('present.leave')} icon={X} />
    </>
  );
}
