/** Writes CSV (RFC 4180) in which user text cannot become a spreadsheet formula. */

export type CsvValue = string | number | boolean | null | undefined;

/** Starts a CSV file, so that Excel reads it as UTF-8. */
export const BYTE_ORDER_MARK = '\ufeff';

const FORMULA_AT_START = /^\s*[=+\-@\t\r\n]|^[\s"]*[=+\-@＝＋－＠]/;
/**
 * Matches a separator followed by the start of a formula. A spreadsheet that splits at semicolons
 * or tabs ignores CSV quoting, so it could start a new cell there.
 */
const FORMULA_AFTER_SEPARATOR = /[;\t\r\n](?=(?:[^\S\t\r\n]|")*[=+\-@＝＋－＠])/g;

function formatCell(value: CsvValue): string {
  if (typeof value !== 'string') return String(value ?? '');
  const prefix = FORMULA_AT_START.test(value) ? "'" : '';
  const text = prefix + value.replace(FORMULA_AFTER_SEPARATOR, "$&'");
  return /[",;\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/**
 * Formats one CSV row without a line ending. Text that could be read as a formula is prefixed with
 * an apostrophe.
 */
export const formatCsvRow = (values: readonly CsvValue[]): string =>
  values.map(formatCell).join(',');
