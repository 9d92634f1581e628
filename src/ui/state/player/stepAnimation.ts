/** Animates a step under textbook timing, so that the user sees the messages travel. */
import type { Micros } from '../../../engine/protocol';
import type { Session } from '../../../session/types';
import { prefersReducedMotion } from '../../lib/reducedMotion';
import type { PlayerStore } from '../stores/playerStore';
import { isAtRunEnd } from './isAtRunEnd';

/** Wall-clock duration of one step. */
const STEP_DURATION_MS = 800;

interface Movement {
  readonly fromUs: Micros;
  readonly toUs: Micros;
  /** The event count to stop at. Undefined means after all events up to `toUs`. */
  readonly event: number | undefined;
  readonly revision: number;
  elapsedMs: number;
}

export interface StepAnimation {
  readonly start: (toUs: Micros, event?: number) => void;
  /** Call on every frame. Returns false if there is nothing to animate. */
  readonly advance: (elapsedMs: number) => boolean;
  readonly finish: () => void;
  readonly cancel: () => void;
}

export function createStepAnimation(
  session: Session,
  player: PlayerStore,
  onSettled: () => void,
): StepAnimation {
  let movement: Movement | null = null;
  const finish = (): void => {
    if (movement === null) return;
    const { fromUs, toUs, event } = movement;
    movement = null;
    if (event !== undefined) session.seekEvent(event);
    else if (toUs < fromUs) session.seekUs(toUs);
    else {
      // Handle the first events on their own, because they may end the run.
      session.seekUs(Math.min(toUs, session.playhead.us + 1));
      if (!isAtRunEnd(session)) session.seekUs(toUs);
    }
    // Time can pass after the last event, but a step should not move the clock beyond it.
    const endUs = Math.max(fromUs, session.ended?.us ?? Infinity);
    if (session.playhead.us > endUs) session.seekUs(endUs);
    onSettled();
  };
  return {
    finish,
    start(toUs, event) {
      const { playhead, revision } = session;
      movement = { fromUs: playhead.us, toUs, event, revision, elapsedMs: 0 };
      if (toUs === playhead.us || prefersReducedMotion()) finish();
    },
    cancel() {
      movement = null;
    },
    advance(elapsedMs) {
      // An action or an undo has replaced the run.
      if (movement?.revision !== session.revision) movement = null;
      if (movement === null) return false;
      const { fromUs, toUs } = movement;
      const isFirstFrame = movement.elapsedMs === 0;
      movement.elapsedMs += elapsedMs;
      const share = Math.min(1, movement.elapsedMs / STEP_DURATION_MS);
      const us = Math.floor(fromUs + (toUs - fromUs) * share);
      const { event } = session.playhead;
      if (us !== toUs) session.seekUs(us);
      if (us === toUs || (toUs > fromUs && isAtRunEnd(session))) finish();
      else if (isFirstFrame || event !== session.playhead.event)
        player.setState(({ tick }) => ({ tick: tick + 1 }));
      return true;
    },
  };
}
