/** Locale-aware formatting of numbers and times. */
import type { Micros } from '../engine/protocol';

/**
 * Cached because creating an `Intl.NumberFormat` is slow and allocates a lot, and the clock is
 * formatted on every frame.
 */
const formats = new Map<string, Intl.NumberFormat>();

function getNumberFormat(
  language: string,
  minDecimals: number,
  maxDecimals: number,
): Intl.NumberFormat {
  const key = `${language} ${minDecimals} ${maxDecimals}`;
  let format = formats.get(key);
  if (format === undefined) {
    const options = { minimumFractionDigits: minDecimals, maximumFractionDigits: maxDecimals };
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
function roundWithoutIntl(value: number, decimals: number, language: string): number | null {
  if (language !== 'en' || value < 0 || value >= 999 || decimals > 3) return null;
  const factor = Number(`1e${decimals}`);
  return Math.round(value * factor) / factor;
}

/** Formats a number with at most `decimals` decimals and the language's digit grouping. */
export function formatNumber(value: number, decimals: number, language: string): string {
  const rounded = roundWithoutIntl(value, decimals, language);
  if (rounded !== null) return String(rounded);
  return getNumberFormat(language, 0, decimals).format(value);
}

/** Formats a timestamp for display, such as `812.4 ms`. */
export function formatTime(us: Micros, language: string): string {
  return `${formatNumber(us / 1000, 1, language)} ms`;
}

/** Always shows one decimal, so that the clock's width does not jitter. */
export function formatClock(us: Micros, language: string): string {
  const ms = us / 1000;
  const text =
    roundWithoutIntl(ms, 1, language)?.toFixed(1) ?? getNumberFormat(language, 1, 1).format(ms);
  return `${text} ms`;
}

/** Formats a tick label on the leader bar: `0`, `500 ms`, `1.5 s`, `2 min`. */
export function formatAxisTick(us: Micros, language: string): string {
  if (us === 0) return '0';
  if (us < 1_000_000) return `${formatNumber(us / 1000, 0, language)} ms`;
  if (us < 120_000_000) return `${formatNumber(us / 1_000_000, 2, language)} s`;
  return `${formatNumber(us / 60_000_000, 2, language)} min`;
}
