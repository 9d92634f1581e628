/** Formats tick labels for a zoomable time axis. */
import type { Micros } from '../engine/protocol';
import {
  formatMinutesAndSeconds,
  formatNumber,
  MINUTE_US,
  SECONDS_FROM_US,
} from './formatNumbersAndTimes';
import { appendTimeUnit, usesMessageDelays } from './timeUnit';

/**
 * Formats one tick label. The unit depends on the tick spacing and the last tick, so all ticks of
 * an axis share it.
 */
export function formatZoomedAxisTick(
  us: Micros,
  stepUs: Micros,
  lastUs: Micros,
  language: string,
): string {
  if (us === 0) return '0';
  if (usesMessageDelays(language) || (stepUs < 500_000 && lastUs < SECONDS_FROM_US))
    return appendTimeUnit(formatNumber(us / 1000, 1, language), language);
  const decimals = Math.max(0, Math.ceil(6 - Math.log10(stepUs)));
  if (lastUs <= MINUTE_US) return `${formatNumber(us / 1_000_000, decimals, language)} s`;
  return formatMinutesAndSeconds(us, [decimals, decimals], language);
}
