/** How instants stand on an axis that may be looked at closely. Pure. */
import type { Micros } from '../engine/protocol';
import { number } from './format';

/** An instant on the axis, with as many decimals as ticks that far apart need. */
export function fineAxis(us: Micros, stepUs: Micros, language: string): string {
  if (us === 0) return '0';
  if (stepUs < 500_000) return `${number(us / 1000, stepUs < 1000 ? 1 : 0, language)} ms`;
  if (stepUs < 60_000_000) return `${number(us / 1_000_000, 1, language)} s`;
  return `${number(us / 60_000_000, 1, language)} min`;
}
