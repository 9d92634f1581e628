/** Times as a person types or copies them, read: `1,500`, `2.5 s`, `1 min`. Pure. */
import type { Micros } from '../../engine/protocol';
import { figureIn } from '../../scenario/figure';
import { TIME_MS_MAX } from '../../scenario/limits';

const UNITS: { readonly [unit: string]: number } = { ms: 1, s: 1000, min: 60_000 };

/** A time of at most four hours in ms, or with its unit (`2.5 s`), in us; null if it is none. */
export function usIn(text: string): Micros | null {
  const [, digits = '', unit = ''] = /^(.*?)\s*(ms|s|min)?$/i.exec(text.trim()) ?? [];
  const value = figureIn(digits);
  const ms = value === null ? NaN : value * (UNITS[unit.toLowerCase() || 'ms'] as number);
  return ms >= 0 && ms <= TIME_MS_MAX ? Math.round(ms * 1000) : null;
}

/** A time in ms as one would type it, exactly: `500 ms`, `1.5 s`. */
export function timeTyped(ms: number): string {
  return ms >= 1000 && ms % 100 === 0 ? `${ms / 1000} s` : `${ms} ms`;
}
