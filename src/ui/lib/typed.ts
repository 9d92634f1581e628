/** Parses and formats times in text fields, such as `1,500`, `2.5 s` or `1 min`. */
import type { Micros } from '../../engine/protocol';
import { figureIn } from '../../scenario/figure';
import { TIME_MS_MAX } from '../../scenario/limits';

const UNITS: { readonly [unit: string]: number } = { ms: 1, s: 1000, min: 60_000 };

/**
 * Returns the time in microseconds, or null if it is invalid or exceeds four hours. The default
 * unit is ms.
 */
export function usIn(text: string): Micros | null {
  const [, digits = '', unit = ''] = /^(.*?)\s*(ms|s|min)?$/i.exec(text.trim()) ?? [];
  const value = figureIn(digits);
  const ms = value === null ? NaN : value * (UNITS[unit.toLowerCase() || 'ms'] as number);
  return ms >= 0 && ms <= TIME_MS_MAX ? Math.round(ms * 1000) : null;
}

/** Formats a time without rounding, as a user would type it: `500 ms`, `1.5 s`. */
export function timeTyped(ms: number): string {
  return ms >= 1000 && ms % 100 === 0 ? `${ms / 1000} s` : `${ms} ms`;
}
