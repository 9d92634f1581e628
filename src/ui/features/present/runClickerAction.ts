/** Performs a clicker action, whichever window received the key. */
import { leaveBranchAtStart, returnFromBranch } from '../../state/actions/branchActions';
import type { App } from '../../state/context/appContext';
import { getActiveApp } from '../../state/context/currentMode';
import { returnFromStep } from '../why/whyStore';
import type { ClickerAction } from './clickerKeys';
import { presentationGuide } from './presentationGuide';
import { clearBlackScreen, offerRedo, toggleBlackScreen } from './presentationNavigation';

export function runClickerAction(app: App, click: ClickerAction): void {
  const { stores, controls } = app;
  const { playing, moving } = stores.player.getState();
  const shown = app.guide.getState();
  // The notes window already presents while this one does not.
  const guide = shown.isProjected || shown.coversInspector ? shown : presentationGuide(shown);
  // Any key of the remote leads back from the step that explains a role.
  const isMove = click !== 'start' && click !== 'dark';
  if (isMove && returnFromStep(app)) return void clearBlackScreen();
  if (click === 'start' || (click === 'return' && returnFromBranch(app))) return;
  if (click === 'dark') return toggleBlackScreen(app);
  if (clearBlackScreen()) return;
  if (click === 'back' || click === 'return') {
    if (leaveBranchAtStart(app)) offerRedo(getActiveApp(app));
    else guide.back(app);
  } else if (click === 'pause' && moving) controls.pause();
  else if (click === 'pause' && (playing || !guide.ownsRun)) controls.toggle();
  else guide.next(app);
}
