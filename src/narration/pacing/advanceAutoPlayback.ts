/**
 * Advances a session at Auto speed by a wall-clock duration that the caller measured. Each frame is
 * split into substeps, because playback must slow down as soon as a message is sent, or the message
 * could arrive unseen within the frame. Keeps no state between calls.
 */
import type { Micros } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { computeAutoPlaybackSpeed, easePlaybackSpeed } from './autoPlaybackSpeed';
import type { AutoPlaybackSpeed } from './autoPlaybackSpeed';

/** The subset of a session that Auto playback needs. */
export type AutoPlaybackSession = RunView & { advanceTo(us: Micros, eventsMax: number): boolean };

/** Playback state that the caller carries from one frame to the next. */
export interface AutoPlaybackState {
  /** The playhead time, including fractions of a microsecond. */
  readonly exactUs: number;
  /** The current playback speed, which gradually approaches the target speed. */
  readonly msPerSecond: number;
}

/**
 * The number of playback substeps per minimum message delay. It limits how much of a message's
 * flight one substep can skip.
 */
const SUBSTEPS_PER_DELAY = 16;
/** Limit on substeps per frame. At the highest speeds a frame is coarse anyway. */
const MAX_SUBSTEPS = 64;

/**
 * Advances playback by `seconds` of wall-clock time, simulating at most `eventsMax` events. Returns
 * the new playback state, the target speed and whether the target time was reached. `advanceTo`
 * overrides how the playhead moves, and may stop early. `paceAt` overrides how the speed is chosen.
 */
export function advanceAutoPlayback(
  session: AutoPlaybackSession,
  from: AutoPlaybackState,
  seconds: number,
  eventsMax: number,
  advanceTo: AutoPlaybackSession['advanceTo'] = (us, maxEvents) => session.advanceTo(us, maxEvents),
  paceAt: typeof computeAutoPlaybackSpeed = computeAutoPlaybackSpeed,
): AutoPlaybackState & { readonly auto: AutoPlaybackSpeed; readonly arrived: boolean } {
  const substepUs = Math.max(1, session.delayUs.min / SUBSTEPS_PER_DELAY);
  const eventsEnd = session.playhead.event + eventsMax;
  let { exactUs, msPerSecond } = from;
  let auto = paceAt(session, session.playhead.us);
  let secondsLeft = seconds;
  let arrived = true;
  for (let substep = 1; secondsLeft > 0 && arrived; substep++) {
    const pace = Math.max(msPerSecond, auto.msPerSecond);
    const span =
      substep === MAX_SUBSTEPS ? secondsLeft : Math.min(secondsLeft, substepUs / (pace * 1000));
    msPerSecond = easePlaybackSpeed(msPerSecond, auto.msPerSecond, span);
    exactUs += msPerSecond * 1000 * span;
    secondsLeft -= span;
    arrived = advanceTo(Math.floor(exactUs), Math.max(1, eventsEnd - session.playhead.event));
    auto = paceAt(session, session.playhead.us);
  }
  if (!arrived) exactUs = session.playhead.us;
  return { exactUs, msPerSecond, auto, arrived };
}
