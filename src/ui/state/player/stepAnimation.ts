/** Animates a round or the move to a stop, so that the user sees the messages travel. */
import type { Micros } from '../../../engine/protocol';
import type { MovePacing } from '../../../narration/pacing/movePacing';
import type { Session } from '../../../session/types';
import { prefersReducedMotion } from '../../lib/reducedMotion';
import type { PlayerStore } from '../stores/playerStore';
import { isAtRunEnd } from './isAtRunEnd';

/** Wall-clock duration of one step. */
const STEP_DURATION_MS = 800;

export interface Movement extends MovePacing {
  readonly toUs: Micros;
  /** Puts the playhead at its destination. */
  readonly arrive: () => void;
}

/** Moves at a constant speed, to the event count `event` or else past all events up to `toUs`. */
export function createSteadyMovement(session: Session, toUs: Micros, event?: number): Movement {
  const fromUs = session.playhead.us;
  return {
    toUs,
    durationMs: STEP_DURATION_MS,
    getUs: (share) => Math.floor(fromUs + (toUs - fromUs) * share),
    arrive() {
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
    },
  };
}

export interface StepAnimation {
  readonly start: (movement: Movement) => void;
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
  let movement: (Movement & { readonly revision: number; elapsedMs: number }) | null = null;
  const cancel = (): void => {
    if (movement === null) return;
    movement = null;
    player.setState({ moving: false });
  };
  const finish = (): void => {
    if (movement === null) return;
    const { arrive } = movement;
    cancel();
    arrive();
    onSettled();
  };
  return {
    finish,
    cancel,
    start(next) {
      movement = { ...next, revision: session.revision, elapsedMs: 0 };
      if (next.toUs === session.playhead.us || prefersReducedMotion()) finish();
      else player.setState({ moving: true });
    },
    advance(elapsedMs) {
      // An action or an undo has replaced the run.
      if (movement?.revision !== session.revision) cancel();
      if (movement === null) return false;
      const { toUs, durationMs, getUs } = movement;
      const isFirstFrame = movement.elapsedMs === 0;
      movement.elapsedMs += elapsedMs;
      const us = movement.elapsedMs < durationMs ? getUs(movement.elapsedMs / durationMs) : toUs;
      const { event } = session.playhead;
      if (us !== toUs) session.seekUs(us);
      if (us === toUs || (toUs > us && isAtRunEnd(session))) finish();
      else if (isFirstFrame || event !== session.playhead.event)
        player.setState(({ tick }) => ({ tick: tick + 1 }));
      return true;
    },
  };
}
