/** Chooses the time range of the exported timeline. */
import type { TimeWindow } from '../../../drawing/timeline/timeWindow';
import type { App } from '../../state/context/appContext';
import { getPlaybackLoopRange } from '../../state/stores/timeNavigationStore';

/** Returns the exported timeline's range: the loop, or else the link's range. Null means the election. */
export function findTimelineWindow({ session, stores }: App): TimeWindow | null {
  const loop = getPlaybackLoopRange(stores.time);
  if (loop !== null) return { fromUs: loop.fromUs, spanUs: loop.toUs - loop.fromUs };
  const windowMs = session.scenario.view?.windowMs;
  if (windowMs === undefined) return null;
  const [fromMs, toMs] = windowMs;
  return { fromUs: fromMs * 1000, spanUs: (toMs - fromMs) * 1000 };
}
