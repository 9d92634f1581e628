/** Puts other clusters beside the run; what compares them loads on first use. */
import { notify } from '../../state/stores/noticeStore';
import type { App } from '../../state/context/app';
import type { BesideRun } from '../../state/stores/comparedRun';

export const loadCompare = () => import('./SideBySide');

/** Other runs beside the one that is open. `stays`: at the very place where that one stands. */
export async function standBeside(
  app: App,
  runs: readonly BesideRun[],
  stays: boolean,
): Promise<void> {
  try {
    await (await loadCompare()).standBeside(app, runs, stays);
  } catch {
    notify({ key: 'notice.loadFailed', values: {}, tone: 'alert', way: null });
  }
}
