/** Formats tick labels for a zoomable time axis. */
import type { Micros } from '../engine/protocol';
import { number } from './format';

/** Formats a tick label with as many decimals as ticks `stepUs` apart need. */
export function fineAxis(us: Micros, stepUs: Micros, language: string): string {
  if (us === 0) return '0';
  if (stepUs < 500_000) return `${number(us / 1000, stepUs < 1000 ? 1 : 0, language)} ms`;
  if (stepUs < 60_000_000) return `${number(us / 1_000_000, 1, language)} s`;
  return `${number(us / 60_000_000, 1, language)} min`;
}
