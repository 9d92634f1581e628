/** Parses and formats times in text fields, such as `1,500`, `2.5 s` or `1 min`. */
import type { Micros } from '../../engine/protocol';
import { parseTypedNumber } from '../../scenario/parseTypedNumber';
import { MAX_TIME_MS } from '../../scenario/limits';

const MS_PER_UNIT: { readonly [unit: string]: number } = { ms: 1, s: 1000, min: 60_000 };

/**
 * Returns the time in microseconds, or null if it is invalid or exceeds four hours. The default
 * unit is ms.
 */
export function parseTimeInput(text: string): Micros | null {
  const [, digits = '', unit = ''] = /^(.*?)\s*(ms|s|min)?$/i.exec(text.trim()) ?? [];
  const value = parseTypedNumber(digits);
  const ms = value === null ? NaN : value * (MS_PER_UNIT[unit.toLowerCase() || 'ms'] as number);
  return ms >= 0 && ms <= MAX_TIME_MS ? Math.round(ms * 1000) : null;
}

/** Formats a time without rounding, as a user would type it: `500 ms`, `1.5 s`. */
export function formatTimeInput(ms: number): string {
  return ms >= 1000 && ms % 100 === 0 ? `${ms / 1000} s` : `${ms} ms`;
}
