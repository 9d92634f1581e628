/** Locale-aware formatting of numbers and times. */
import type { Micros } from '../engine/protocol';

/**
 * Cached because creating an `Intl.NumberFormat` is slow and allocates a lot, and the clock is
 * formatted on every frame.
 */
const formats = new Map<string, Intl.NumberFormat>();

function formatOf(language: string, least: number, most: number): Intl.NumberFormat {
  const key = `${language} ${least} ${most}`;
  let format = formats.get(key);
  if (format === undefined) {
    const options = { minimumFractionDigits: least, maximumFractionDigits: most };
    format = new Intl.NumberFormat(language, options);
    formats.set(key, format);
  }
  return format;
}

/**
 * Fast path for small, non-negative English numbers, which need no grouping or sign. Returns null
 * otherwise. The first `Intl.NumberFormat` takes 14 ms to create, which would delay the first
 * frame.
 */
function plain(value: number, decimals: number, language: string): number | null {
  if (language !== 'en' || value < 0 || value >= 999 || decimals > 3) return null;
  const parts = Number(`1e${decimals}`);
  return Math.round(value * parts) / parts;
}

/** Formats a number with at most `decimals` decimals and the language's digit grouping. */
export function number(value: number, decimals: number, language: string): string {
  const rounded = plain(value, decimals, language);
  if (rounded !== null) return String(rounded);
  return formatOf(language, 0, decimals).format(value);
}

/** Formats a timestamp for display, such as `812.4 ms`. */
export function instant(us: Micros, language: string): string {
  return `${number(us / 1000, 1, language)} ms`;
}

/** Always shows one decimal, so that the clock's width does not jitter. */
export function clock(us: Micros, language: string): string {
  const ms = us / 1000;
  const text = plain(ms, 1, language)?.toFixed(1) ?? formatOf(language, 1, 1).format(ms);
  return `${text} ms`;
}

/** Formats a tick label on the leader bar: `0`, `500 ms`, `1.5 s`, `2 min`. */
export function axis(us: Micros, language: string): string {
  if (us === 0) return '0';
  if (us < 1_000_000) return `${number(us / 1000, 0, language)} ms`;
  if (us < 120_000_000) return `${number(us / 1_000_000, 2, language)} s`;
  return `${number(us / 60_000_000, 2, language)} min`;
}
