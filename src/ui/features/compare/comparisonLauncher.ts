/** Entry point for side-by-side comparison, which loads on first use. */
import { notifyLoadFailed } from '../../state/stores/noticeStore';
import type { App } from '../../state/context/appContext';
import type { ComparedRun } from '../../state/stores/comparedRunType';
import type { ShowComparison } from '../../state/context/runOpenSaveApiTypes';
import { loadScenarioCode } from '../../state/persistence/openRuns';

export const loadComparisonPage = () => import('./ComparisonPage');

export const launchFiveWays = (app: App): void =>
  void loadComparisonPage().then(({ compareAllFive }) => compareAllFive(app), notifyLoadFailed);

/** Loads the page of a comparison, and the property checkers of its runs. */
export async function loadComparison(runs: readonly ComparedRun[]): Promise<ShowComparison<App>> {
  const page = await loadComparisonPage().catch(() => null);
  if (page === null) return notifyLoadFailed;
  await Promise.all(runs.map(({ scenario }) => loadScenarioCode(scenario)));
  return (app, keepPosition, cause) => page.openRunsSideBySide(app, runs, keepPosition, cause);
}

/** Opens `runs` beside the current run, and leaves the playhead where it is. */
export async function launchComparison(app: App, runs: readonly ComparedRun[]): Promise<void> {
  const signal = app.mode.beginLoad();
  const show = await loadComparison(runs);
  if (!signal.aborted) show(app, true, 'open');
}
