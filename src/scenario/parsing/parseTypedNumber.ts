/** Parses numbers as users type or paste them, such as `1,500`, `1 500` and `2.5`. */

/** Matches a number with commas or spaces as thousands separators, as the app displays it. */
const GROUPED_NUMBER = /^-?[1-9]\d{0,2}([,\s\u202f]\d{3})+(\.\d+)?$/;
/**
 * Matches a number whose comma could be a decimal separator or a thousands separator with a digit
 * missing.
 */
const AMBIGUOUS_COMMA = /^-?[1-9]\d{0,2},\d+$/;

const normalize = (text: string): string => text.trim().replace('−', '-');

/**
 * Parses a number with or without thousands separators. Returns null if the text is not a number or
 * its comma is ambiguous.
 */
export function parseTypedNumber(text: string): number | null {
  const typed = normalize(text);
  const isGrouped = GROUPED_NUMBER.test(typed);
  if (!isGrouped && AMBIGUOUS_COMMA.test(typed)) return null;
  const plain = isGrouped ? typed.replaceAll(/[,\s\u202f]/g, '') : typed.replace(',', '.');
  return /^-?(\d+\.?\d*|\.\d+)$/.test(plain) ? Number(plain) : null;
}

/**
 * Returns the two possible readings of a number such as `1,5` (`1.5` and `15`), or null if the text
 * is not ambiguous.
 */
export function getAmbiguousNumberReadings(text: string): readonly [string, string] | null {
  const typed = normalize(text);
  if (GROUPED_NUMBER.test(typed) || !AMBIGUOUS_COMMA.test(typed)) return null;
  return [typed.replace(',', '.'), typed.replace(',', '')];
}

/**
 * Parses a comma-separated list of numbers. An item such as `1,500` is returned as a string,
 * because it could be one number or two.
 */
export function parseTypedNumberList(text: string): readonly (number | string)[] {
  return text
    .split(/,?\s+|;/)
    .flatMap((part) => (GROUPED_NUMBER.test(normalize(part)) ? [part] : part.split(',')))
    .filter((one) => one !== '')
    .map((one) => (one.includes(',') ? one : (parseTypedNumber(one) ?? one)));
}
