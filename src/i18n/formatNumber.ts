/** Locale-aware formatting of numbers. */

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
 * Rounds a small, non-negative number for English display, and returns null for any other input.
 * This avoids creating the first `Intl.NumberFormat`, which takes 14 ms and would delay the first
 * frame.
 */
function roundWithoutIntl(value: number, decimals: number, language: string): number | null {
  if (language !== 'en' || value < 0 || value >= 999 || decimals > 3) return null;
  const factor = Number(`1e${decimals}`);
  return Math.round(value * factor) / factor;
}

/** Formats a number with at most `decimals` decimals and the language's digit grouping. */
export function formatNumber(
  value: number,
  decimals: number,
  language: string,
  minDecimals = 0,
): string {
  const rounded = roundWithoutIntl(value, decimals, language);
  if (rounded !== null) return minDecimals === 0 ? String(rounded) : rounded.toFixed(minDecimals);
  return getNumberFormat(language, minDecimals, decimals).format(value);
}
