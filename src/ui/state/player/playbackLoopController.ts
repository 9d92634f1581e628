/**
 * Loops playback: stops at the loop's end, waits briefly and returns to its start. Looping does not
 * change the run or simulate anything that normal playback would not.
 */
import type { Micros } from '../../../engine/protocol';
import type { Session } from '../../../session/types';
import type { RunStores } from '../stores/createRunStores';
import { getPlaybackLoopRange } from '../stores/timeNavigationStore';
import { isAtRunEnd } from './isAtRunEnd';

interface LoopControllerOptions {
  readonly session: Session;
  readonly stores: RunStores;
}

/** Wall-clock pause at the end of the loop, so that the user can see the final state. */
const END_PAUSE_MS = 500;

export interface LoopController {
  /** Limits a time to the end of the loop. */
  clamp(us: Micros): Micros;
  /**
   * Call before advancing playback. Returns `rests` while playback waits at the end of the loop,
   * `turned` if the playhead just jumped to the loop's start, and `goesOn` otherwise.
   */
  update(elapsedMs: number): 'goesOn' | 'rests' | 'turned';
  /** True if a finished run can return to the start of a loop. */
  canWrapAround(): boolean;
}

export function createLoopController({ session, stores }: LoopControllerOptions): LoopController {
  let pausedMs = 0;
  return {
    clamp: (us) => Math.min(us, getPlaybackLoopRange(stores.time)?.toUs ?? Infinity),
    update(elapsedMs) {
      const loop = getPlaybackLoopRange(stores.time);
      if (loop === null) return 'goesOn';
      const { us } = session.playhead;
      const isOver = us >= loop.toUs || isAtRunEnd(session);
      if (!isOver && us >= loop.fromUs) return 'goesOn';
      pausedMs += elapsedMs;
      const isInside = us >= loop.fromUs && us <= loop.toUs;
      if (isInside && pausedMs < END_PAUSE_MS) return 'rests';
      pausedMs = 0;
      session.seekUs(loop.fromUs);
      return 'turned';
    },
    canWrapAround() {
      const loop = getPlaybackLoopRange(stores.time);
      return loop !== null && loop.fromUs < session.playhead.us;
    },
  };
}
