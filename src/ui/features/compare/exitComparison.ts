/** Ends a comparison in a new history entry, so that Back reopens it. */
import type { App } from '../../state/context/appContext';
import { getComparison, getPageApp } from '../../state/context/currentMode';
import { loadAtPosition } from '../../state/persistence/openRuns';
import type { ReplacedRun } from '../../state/stores/runViewSettingsStore';

export const getReplacedRun = (app: App): ReplacedRun | null =>
  getComparison(app) && app.stores.view.getState().replacedRun;

export async function exitComparison(own: App): Promise<void> {
  const replaced = getReplacedRun(getPageApp(own));
  const signal = own.mode.beginLoad();
  const showRun = replaced
    ? await loadAtPosition(own, replaced.scenario, replaced.position, 'keep')
    : () => own.mode.send({ type: 'closeComparison' });
  if (signal.aborted) return;
  await own.router.returnTo(showRun);
  own.controls.changed('edited');
}
