/** Steps through the preset playback speeds and rounds speeds for display. */
import { PACES } from '../../../narration/pace';

/** Returns the next faster preset, or the fastest one if there is none. */
export function faster(pace: number): number {
  return PACES.find((step) => step > pace * 1.001) ?? PACES[PACES.length - 1]!;
}

/** Returns the next slower preset, or the slowest one if there is none. */
export function slower(pace: number): number {
  return PACES.findLast((step) => step < pace * 0.999) ?? PACES[0]!;
}

/** Returns the closest preset by ratio. The `+` and `-` keys start from it when leaving Auto. */
export function nearestPace(pace: number): number {
  const distance = (step: number): number => Math.abs(Math.log(step / pace));
  return PACES.reduce((best, step) => (distance(step) < distance(best) ? step : best));
}

/** Rounds to at most two significant digits: 37.4 becomes 37, and 1234 becomes 1200. */
export function readablePace(pace: number): number {
  if (pace < 10) return Math.max(1, Math.round(pace));
  let unit = 1;
  while (pace / unit >= 100) unit *= 10;
  return Math.round(pace / unit) * unit;
}
