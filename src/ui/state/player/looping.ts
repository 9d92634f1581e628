/**
 * Loops playback: stops at the loop's end, waits briefly and returns to its start. Looping does not
 * change the run or simulate anything that normal playback would not.
 */
import type { Micros } from '../../../engine/protocol';
import type { Session } from '../../../session/types';
import type { Stores } from '../stores/stores';
import { wholeLoop } from '../stores/timeStore';
import { atEnd } from './end';

interface LoopingPorts {
  readonly session: Session;
  readonly stores: Stores;
}

/** Wall-clock pause at the end of the loop, so that the user can see the final state. */
const REST_MS = 500;

export interface Looping {
  /** Limits a time to the end of the loop. */
  clamp(us: Micros): Micros;
  /**
   * Call before advancing playback. Returns `rests` if this frame should not advance, or `turned`
   * if the playhead returned to the loop's start.
   */
  turn(elapsedMs: number): 'goesOn' | 'rests' | 'turned';
  /** True if a finished run can return to the start of a loop. */
  mayTurn(): boolean;
}

export function createLooping({ session, stores }: LoopingPorts): Looping {
  let restedMs = 0;
  return {
    clamp: (us) => Math.min(us, wholeLoop(stores.time)?.toUs ?? Infinity),
    turn(elapsedMs) {
      const loop = wholeLoop(stores.time);
      if (loop === null) return 'goesOn';
      const { us } = session.playhead;
      const isOver = us >= loop.toUs || atEnd(session);
      if (!isOver && us >= loop.fromUs) return 'goesOn';
      restedMs += elapsedMs;
      const isInside = us >= loop.fromUs && us <= loop.toUs;
      if (isInside && restedMs < REST_MS) return 'rests';
      restedMs = 0;
      session.seekUs(loop.fromUs);
      return 'turned';
    },
    mayTurn() {
      const loop = wholeLoop(stores.time);
      return loop !== null && loop.fromUs < session.playhead.us;
    },
  };
}
