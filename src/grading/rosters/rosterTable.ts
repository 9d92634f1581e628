/** Splits a roster into a header and one row per student. */
import { groupBy } from '../../lib/collections/groupBy';
import { normalizeColumnHeader } from '../submissions/findHeaderAndNameColumns';
import { hasAlphanumeric, collapseSpaces } from '../submissions/findLinks';
import { DELIMITERS, SEP_LINE, parseRows } from '../submissions/parseDelimitedTable';
import { nameColumns } from '../submissions/tableSubmissions';
import { readHeaderlessRoster } from './headerlessRoster';
import type { RosterRow, RosterTable } from './rosterCells';
import { looksLikeUsername, stackBlocks } from './rosterCells';
import { findIdentifierColumns, findNameColumns, isEmailAddress } from './rosterColumns';
import { isWorksheetHeader } from '../gradebooks/worksheetColumns';

/** Title rows may precede the header. */
const MAX_HEADER_ROW = 12;

/** Byte order marks, and the color codes in text that was saved from a terminal. */
const INVISIBLE_CODES = /\ufeff|[^\P{Cc}\s]\[[\d;]*[mK]/gu;

const countKnownHeaders = ({ cells }: RosterRow): number =>
  cells.some(isEmailAddress)
    ? 0
    : findIdentifierColumns(cells).length + findNameColumns(cells).length;

/** Removes what spreadsheets add to keep a cell as text: `="007"` and `'007`. */
const cleanCell = (cell: string): string =>
  collapseSpaces(cell)
    .replace(/^="(.*)"$/, '$1')
    .replace(/^'(?=[\d=+@-])/, '');

const splitRows = (text: string, delimiter: string): RosterRow[] =>
  parseRows(text, delimiter)
    .map((cells, y) => ({ number: y + 1, cells: cells.map(cleanCell) }))
    .filter(({ cells }) => cells.some(hasAlphanumeric));

/** A comment, or the start of a Markdown code block. */
const isComment = ({ cells }: RosterRow): boolean => /^(?:# |```)/.test(cells[0] ?? '');

/** A student whose name happens to be a label, such as "Sid", is not a header. */
function isStudentRow({ cells }: RosterRow, above: readonly RosterRow[]): boolean {
  const isUsernames = [cells, ...above.map((row) => row.cells)].every(([first = '']) =>
    looksLikeUsername(first),
  );
  const couldBeLogin = isUsernames && (cells[0] ?? '').length <= 3;
  return cells.some((cell) => /^\w?\d+$/.test(cell)) || (above.length > 0 && couldBeLogin);
}

/**
 * Finds lists that stand side by side, as in `ID,Name,,ID,Name`. A column that occurs once, such as
 * a team's name, belongs to every block. Returns null if a row is one student.
 */
function findBlocks(header: readonly string[]): number[][] | null {
  // Some programs make labels unique by appending a number.
  const labels = header.map((label) => normalizeColumnHeader(label).replace(/\d+$/, ''));
  const groups = groupBy(
    [...labels.keys()].filter((x) => labels[x]),
    (x) => labels[x],
  );
  const keys = [findIdentifierColumns(header)[0], findNameColumns(header)[0]];
  const counts = keys.flatMap((x) => (x === undefined ? [] : (groups.get(labels[x])?.length ?? 1)));
  if (counts.length === 0 || counts.includes(1)) return null;
  return Array.from({ length: Math.max(...counts) }, (_, at) =>
    [...groups.values()].map((columns) => columns[columns.length > 1 ? at : 0] ?? -1),
  );
}

/** Removes repeated headers, and reorders the rows below one that has the columns in another order. */
function alignWithHeader(rows: readonly RosterRow[], header: readonly string[]): RosterRow[] {
  let order: readonly number[] | null = null;
  return rows.flatMap((row) => {
    const { number, cells } = row;
    const isSame = cells.join() === header.join();
    if (!isSame && !(cells.every((cell) => header.includes(cell)) && countKnownHeaders(row) > 1))
      return { number, cells: order?.map((x) => cells[x] ?? '') ?? cells };
    order = isSame ? null : header.map((label) => cells.indexOf(label));
    return [];
  });
}

function readBelowHeader(all: readonly RosterRow[], y: number): RosterTable {
  const labels = all[y]?.cells ?? [];
  const below = alignWithHeader(all.slice(y + 1), labels);
  const blocks = findBlocks(labels);
  const header = blocks?.[0]?.map((x) => labels[x] ?? '') ?? labels;
  return {
    header: nameColumns(header, header.length),
    rows: blocks ? stackBlocks(below, blocks) : below,
    skipped: all.slice(0, y),
    layout: 'table',
    guesses: [],
  };
}

/** Returns the index for a choice such as `2` or `Column 2`, or null for a label. */
export function parseColumnNumber(choice: string): number | null {
  const [, number] = /^(?:column ?)?(\d\d?)$/i.exec(choice.trim()) ?? [];
  return number === undefined ? null : Number(number) - 1;
}

/** If `idColumn` is a label, it marks the header row even if it is not a known one. */
export function parseRosterTable(input: string, idColumn?: string): RosterTable {
  const text = input.replace(INVISIBLE_CODES, '').replace(/\r\n?/g, '\n');
  const [sepLine = '', declared] = SEP_LINE.exec(text) ?? [];
  const body = sepLine.replace(/.+/, '') + text.slice(sepLine.length);
  const splits = (declared ? [declared] : DELIMITERS).map((one) => splitRows(body, one));
  const tables = splits.map((rows) => rows.filter((row) => !isComment(row)));
  const label = parseColumnNumber(idColumn ?? '') === null ? idColumn?.toLowerCase() : undefined;
  let best: { score: number; rows?: RosterRow[]; y: number } = { score: 0, y: 0 };
  for (const rows of tables) {
    for (const [y, row] of rows.slice(0, MAX_HEADER_ROW).entries()) {
      const isNamed = row.cells.some((cell) => cell.toLowerCase() === label);
      const score = countKnownHeaders(row) + (isNamed || isWorksheetHeader(row.cells) ? 2 : 0);
      if (score <= best.score || (score < 2 && isStudentRow(row, rows.slice(0, y)))) continue;
      best = { score, rows, y };
    }
  }
  const table = best.rows ? readBelowHeader(best.rows, best.y) : readHeaderlessRoster(body, tables);
  return { ...table, skipped: [...table.skipped, ...(splits[0] ?? []).filter(isComment)] };
}
