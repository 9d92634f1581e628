/** Parses and formats times in text fields, such as `1,500`, `2.5 s`, `1 min` or `18:51.5`. */
import type { Micros } from '../../engine/protocol';
import { parseTypedNumber } from '../../scenario/parsing/parseTypedNumber';
import { MAX_TIME_MS } from '../../scenario/limits';

/** A message delay or a round lasts 1 ms. */
const MS_PER_UNIT: { readonly [unit: string]: number } = { s: 1000, min: 60_000 };

/** Returns NaN if the text is not a time. */
function parseMilliseconds(text: string): number {
  const [, minutes, seconds] = /^(\d+):([0-5]\d(?:\.\d+)?)\s*(?:min)?$/i.exec(text) ?? [];
  if (minutes !== undefined) return Number(minutes) * 60_000 + Number(seconds) * 1000;
  const [, whole, rest] = /^(\d+) ?min (\d[\d,.]* ?m?s)$/i.exec(text) ?? [];
  if (rest !== undefined) return Number(whole) * 60_000 + parseMilliseconds(rest);
  const [, digits = '', unit = ''] = /^(.*?)\s*(ms|delays?|rounds?|s|min)?$/i.exec(text) ?? [];
  return (parseTypedNumber(digits) ?? NaN) * (MS_PER_UNIT[unit.toLowerCase()] ?? 1);
}

/**
 * Returns the time in microseconds, or null if it is invalid or exceeds four hours. The default
 * unit is ms.
 */
export function parseTimeInput(text: string): Micros | null {
  const ms = parseMilliseconds(text.trim());
  return ms >= 0 && ms <= MAX_TIME_MS ? Math.round(ms * 1000) : null;
}

/** Formats a time without rounding, as a user would type it: `500 ms`, `1.5 s`. */
export function formatTimeInput(ms: number): string {
  return ms >= 1000 && ms % 100 === 0 ? `${ms / 1000} s` : `${ms} ms`;
}
