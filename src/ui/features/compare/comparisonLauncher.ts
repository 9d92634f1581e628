/** Entry point for side-by-side comparison, which loads on first use. */
import { notifyLoadFailed } from '../../state/stores/noticeStore';
import type { App } from '../../state/context/appContext';
import type { ComparedRun } from '../../state/stores/comparedRunType';
import { watchOpenRun } from '../../state/context/currentMode';
import type { OpenCause } from '../../state/modes/modeTransitions';

export const loadComparisonPage = () => import('./ComparisonPage');

export const launchFiveWays = (app: App): void =>
  void loadComparisonPage().then(({ compareAllFive }) => compareAllFive(app), notifyLoadFailed);

/**
 * Opens `runs` beside the current run. `keepPosition` leaves the playhead where it is. By default,
 * the comparison completes a run that has just opened, and keeps that run's notices.
 */
export async function launchComparison(
  app: App,
  runs: readonly ComparedRun[],
  keepPosition: boolean,
  cause: OpenCause = 'revise',
): Promise<void> {
  const isStillOpen = watchOpenRun(app);
  try {
    const { openRunsSideBySide } = await loadComparisonPage();
    if (isStillOpen()) await openRunsSideBySide(app, runs, keepPosition, cause);
  } catch {
    notifyLoadFailed();
  }
}
