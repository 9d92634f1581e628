/** Formats tick labels for a zoomable time axis. */
import type { Micros } from '../engine/protocol';
import { formatNumber } from './format';

/** Formats a tick label with as many decimals as ticks `stepUs` apart need. */
export function formatZoomedAxisTick(us: Micros, stepUs: Micros, language: string): string {
  if (us === 0) return '0';
  if (stepUs < 500_000) return `${formatNumber(us / 1000, stepUs < 1000 ? 1 : 0, language)} ms`;
  if (stepUs < 60_000_000) return `${formatNumber(us / 1_000_000, 1, language)} s`;
  return `${formatNumber(us / 60_000_000, 1, language)} min`;
}
