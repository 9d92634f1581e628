/** Steps through the preset playback speeds and rounds speeds for display. */
import { SELECTABLE_PLAYBACK_SPEEDS } from '../../../narration/pacing/autoPlaybackSpeed';

/** Returns the next faster preset, or the fastest one if there is none. */
export function getFasterSpeed(speed: number, presets = SELECTABLE_PLAYBACK_SPEEDS): number {
  return presets.find((step) => step > speed * 1.001) ?? presets[presets.length - 1]!;
}

/** Returns the next slower preset, or the slowest one if there is none. */
export function getSlowerSpeed(speed: number, presets = SELECTABLE_PLAYBACK_SPEEDS): number {
  return presets.findLast((step) => step < speed * 0.999) ?? presets[0]!;
}

/** Returns the closest preset by ratio. The `+` and `-` keys start from it when leaving Auto. */
export function getNearestSpeed(speed: number, presets = SELECTABLE_PLAYBACK_SPEEDS): number {
  const distance = (step: number): number => Math.abs(Math.log(step / speed));
  return presets.reduce((best, step) => (distance(step) < distance(best) ? step : best));
}

/** Rounds to at most two significant digits: 37.4 becomes 37, and 1234 becomes 1200. */
export function roundSpeedForDisplay(speed: number): number {
  if (speed < 10) return Math.max(1, Math.round(speed));
  let unit = 1;
  while (speed / unit >= 100) unit *= 10;
  return Math.round(speed / unit) * unit;
}
