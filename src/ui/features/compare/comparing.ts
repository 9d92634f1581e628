/** Entry point for side-by-side comparison, which loads on first use. */
import { notify } from '../../state/stores/noticeStore';
import type { App } from '../../state/context/app';
import type { BesideRun } from '../../state/stores/comparedRun';

export const loadCompare = () => import('./SideBySide');

/** Opens `runs` beside the current run. `keepPosition` leaves the playhead where it is. */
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
