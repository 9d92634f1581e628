/** Entry point for side-by-side comparison, which loads on first use. */
import { showNotice } from '../../state/stores/noticeStore';
import type { App } from '../../state/context/appContext';
import type { ComparedRun } from '../../state/stores/comparedRunType';

export const loadComparisonPage = () => import('./ComparisonPage');

/** Opens `runs` beside the current run. `keepPosition` leaves the playhead where it is. */
export async function launchComparison(
  app: App,
  runs: readonly ComparedRun[],
  keepPosition: boolean,
): Promise<void> {
  try {
    await (await loadComparisonPage()).openRunsSideBySide(app, runs, keepPosition);
  } catch {
    showNotice({ key: 'notice.loadFailed', values: {}, tone: 'alert', way: null });
  }
}
