/** Decides whether a text is a delimited table (CSV, TSV or Markdown), and splits it into cells. */
import { dsvFormat } from 'd3';
import { findHeaderRow } from './findHeaderAndNameColumns';
import { containsShareLink, hasAlphanumeric } from './findLinks';
import type { TableRows } from './types';

export const DELIMITERS = ['\t', ';', ',', '|'];
/** Matches the `sep=;` line with which Excel declares the delimiter. */
export const SEP_LINE = /^"?sep=(.)"?[,;\t]*\n/i;
/**
 * Matches a cell that holds only a URL, or HTML, or several lines. Prose split at its commas has no
 * such cell.
 */
const ANSWER_CELL = /^(?:[^\s,;|"]+$|<[a-z]+[ >])|\n/i;

/**
 * Matches an unquoted link that was wrapped onto the next line. Only the plain text reader can
 * rejoin it.
 */
const WRAPPED_LINK = /#[sh]=[\w-]+\n[\w-]{40,}\n/;

export function parseRows(text: string, delimiter: string): TableRows {
  const separator = `[${delimiter.replace(/[\\\]^]/, '\\$&')}\\n]`;
  const quoted = new RegExp(
    `(^|${separator}) *"(?:([^"]*(?:""[^"]*)*") *(?=${separator}|$))?`,
    'g',
  );
  // An unclosed quote would consume the following rows. Putting a space before it makes the parser
  // treat it as an ordinary character.
  const repaired = text.replace(quoted, (_, before: string, rest?: string) =>
    rest === undefined ? `${before} "` : `${before}"${rest}`,
  );
  const rows = dsvFormat(delimiter).parseRows(repaired);
  return rows.map((row) => row.map((cell) => cell.trim()));
}

/**
 * Scores how much the rows resemble a table of answers. Returns 0 if they are more likely prose.
 */
function scoreRows(rows: TableRows, delimiter: string, text: string): number {
  const answered = rows.filter((row) => row.some(containsShareLink));
  if (answered.length === 0) return 0;
  const share = (test: (row: readonly string[]) => boolean): number =>
    answered.filter(test).length / answered.length;
  const header = rows[findHeaderRow(rows)];
  const width = (header ?? answered[0] ?? []).length;
  const split = share((row) => row.length > 1);
  const aligned = share((row) => row.length === width);
  const clean = share((row) =>
    row.every((cell) => !containsShareLink(cell) || ANSWER_CELL.test(cell)),
  );
  const named = share((row) =>
    row.some((cell) => hasAlphanumeric(cell) && !containsShareLink(cell)),
  );
  // Prose has a space after each comma, while spreadsheet exports do not.
  const isRegular =
    answered.length > 1 &&
    aligned === 1 &&
    !text.replace(/"[^"]*"/g, '""').includes(`${delimiter} `) &&
    !/^\s*[[{]/.test(text);
  const isTable =
    header === undefined
      ? split > 0.6 && named >= 0.5 && (clean >= 0.5 || isRegular || delimiter === '\t')
      : split >= 0.5;
  return isTable ? (header === undefined ? 0 : 2) + split + aligned + clean : 0;
}

/** Splits `text` into rows of cells. Returns null if it is not a table. */
export function parseDelimitedTable(text: string): TableRows | null {
  const [sepLine = '', declared] = SEP_LINE.exec(text) ?? [];
  const body = text.slice(sepLine.length);
  if (WRAPPED_LINK.test(body.replace(/"[^"]*"/g, ''))) return null;
  let best: { readonly rows: TableRows | null; readonly score: number } = { rows: null, score: 0 };
  for (const delimiter of new Set([declared ?? '\t', ...DELIMITERS])) {
    if (!body.includes(delimiter)) continue;
    const rows = parseRows(body, delimiter);
    const score = scoreRows(rows, delimiter, body);
    if (score > best.score) best = { rows, score };
  }
  return best.rows;
}
