/** Performs a clicker action, whichever window received the key. */
import type { App } from '../../state/context/appContext';
import type { ClickerAction } from './clickerKeys';
import {
  toggleBlackScreen,
  stepPresentationBack,
  advancePresentation,
} from './presentationNavigation';
import { presentationStore } from './presentationStore';
import { returnFromBranch } from '../../state/actions/branchActions';

export function runClickerAction(app: App, click: ClickerAction): void {
  const { stores, controls } = app;
  const { playing, moving } = stores.player.getState();
  const isPlainRun = stores.lesson.getState().active === null;
  if (click === 'return' && returnFromBranch(app)) return;
  if (click === 'dark') toggleBlackScreen(app);
  else if (click === 'back' || click === 'return') stepPresentationBack(app);
  else if (click === 'pause' && moving) controls.pause();
  else if (click === 'pause' && (playing || isPlainRun) && !presentationStore.getState().dark)
    controls.toggle();
  else if (click !== 'start') void advancePresentation(app);
}
