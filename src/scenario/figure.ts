/** Parses numbers as users type or paste them, such as `1,500`, `1 500` and `2.5`. */

/** Matches a number with commas or spaces as thousands separators, as the app displays it. */
const GROUPED = /^-?[1-9]\d{0,2}([,\s\u202f]\d{3})+(\.\d+)?$/;
/**
 * Matches a number whose comma could be a decimal separator or a thousands separator with a digit
 * missing.
 */
const UNCLEAR = /^-?[1-9]\d{0,2},\d+$/;

const plainOf = (text: string): string => text.trim().replace('−', '-');

/**
 * Parses a number with or without thousands separators. Returns null if the text is not a number or
 * its comma is ambiguous.
 */
export function figureIn(text: string): number | null {
  const typed = plainOf(text);
  const isGrouped = GROUPED.test(typed);
  if (!isGrouped && UNCLEAR.test(typed)) return null;
  const plain = isGrouped ? typed.replaceAll(/[,\s\u202f]/g, '') : typed.replace(',', '.');
  return /^-?(\d+\.?\d*|\.\d+)$/.test(plain) ? Number(plain) : null;
}

/**
 * Returns the two possible readings of a number such as `1,5` (`1.5` and `15`), or null if the text
 * is not ambiguous.
 */
export function meaningsOf(text: string): readonly [string, string] | null {
  const typed = plainOf(text);
  if (GROUPED.test(typed) || !UNCLEAR.test(typed)) return null;
  return [typed.replace(',', '.'), typed.replace(',', '')];
}

/**
 * Parses a comma-separated list of numbers. An item such as `1,500` is returned as a string,
 * because it could be one number or two.
 */
export function figuresIn(text: string): readonly (number | string)[] {
  return text
    .split(/,?\s+|;/)
    .flatMap((part) => (GROUPED.test(plainOf(part)) ? [part] : part.split(',')))
    .filter((one) => one !== '')
    .map((one) => (one.includes(',') ? one : (figureIn(one) ?? one)));
}
