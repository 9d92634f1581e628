/** Computes how long a time range of a run takes to play at Auto speed. */
import type { Micros } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { computeAutoPlaybackSpeed, easePlaybackSpeed } from './autoPlaybackSpeed';

/** Wall-clock duration of one simulated animation frame. */
const FRAME_SECONDS = 1 / 60;

/**
 * Returns the wall-clock seconds that Auto playback takes from `fromUs` to `toUs`, including
 * easing. Simulates frame by frame, starting at the steady speed for `fromUs`.
 */
export function computeAutoPlaybackSeconds(run: RunView, fromUs: Micros, toUs: Micros): number {
  let us = fromUs;
  let seconds = 0;
  let speed = computeAutoPlaybackSpeed(run, us).msPerSecond;
  while (us < toUs) {
    const targetSpeed = computeAutoPlaybackSpeed(run, us).msPerSecond;
    const end = Math.min(toUs, getNextEventUs(run, us));
    const span = Math.min(FRAME_SECONDS, (end - us) / (Math.min(speed, targetSpeed) * 1000));
    speed = easePlaybackSpeed(speed, targetSpeed, span);
    const next = Math.min(end, us + speed * 1000 * span);
    seconds += span;
    // Snap to the event when less than a microsecond remains.
    us = end - next < 1 ? end : next;
  }
  return seconds;
}

function getNextEventUs({ trace }: RunView, us: Micros): Micros {
  const count = trace.countAt(us);
  return count < trace.length ? trace.timeUs(count) : Infinity;
}
