/** Reads a roster that has no known header, and names its columns after what they contain. */
import { collapseSpaces, hasAlphanumeric } from '../submissions/findLinks';
import { nameColumns } from '../submissions/tableSubmissions';
import type { RosterRow, RosterTable } from './rosterCells';
import {
  SMALL_NUMBER,
  areRowNumbers,
  countsFromOne,
  getIdFormat,
  isIdOrEmail,
  isMostly,
  listColumns,
  looksLikeId,
  looksLikeUsername,
  stackBlocks,
} from './rosterCells';
import { isEmailAddress } from './rosterColumns';
import { findHeadingsAmongNames } from './rosterHeadings';

const DATE_OR_SCORE = /^(?:\d{1,4}[-./]\d\d?[-./]\d{1,4}|\d{1,3}[.,]\d\d?|[\d.,]+%)$/;
/** Shorter values, such as grades and rooms, are no better as IDs than row numbers. */
const MIN_ID_LENGTH = 4;

const splitAtSpaces = ({ cells }: RosterRow): string[] =>
  cells
    .join(' ')
    .replace(/^(?:[-*•]|\d{1,3}[.)]) /, '')
    .split(/[\s<>()]+/)
    .filter(hasAlphanumeric);

const areDistinct = (cells: readonly string[]): boolean => 2 * new Set(cells).size > cells.length;

/** Splits lines such as `s123 Ada Lovelace` and `Ada Lovelace <ada@example.org>` into cells. */
function splitLines(rows: readonly RosterRow[]): RosterRow[] {
  const lines = rows.map(splitAtSpaces);
  const isNumberedLine = ([first = '', ...rest]: readonly string[]): boolean =>
    SMALL_NUMBER.test(first) && rest.some((one) => looksLikeId(one) && one.length >= MIN_ID_LENGTH);
  const isNumbered =
    isMostly(lines, isNumberedLine) &&
    areRowNumbers(lines.filter(isNumberedLine).map(([first = '']) => first));
  // Beside `bob2`, the line `ada` is a username and not a name.
  const isIdList =
    isMostly(lines, ({ length }) => length === 1) &&
    lines.some(([word = '', other]) => other === undefined && isIdOrEmail(word)) &&
    lines.some(([word = '', other]) => other === undefined && !isEmailAddress(word));
  return rows.map(({ number }, y) => {
    const words = (lines[y] ?? []).filter(
      (word, at) => !(isNumbered && at === 0 && SMALL_NUMBER.test(word)),
    );
    const id = isIdList && words.length === 1 ? words[0] : words.find(looksLikeId);
    const email = words.find(isEmailAddress) ?? '';
    const name = words.filter((word) => word !== email && word !== id).join(' ');
    const cells = [id ?? '', name, email].map((cell) =>
      cell.replace(/[:,;]$/, '').replace(/^"([^"]*)"$/, '$1'),
    );
    return { number, cells };
  });
}

/** Splits the recipients of an email, `Ada <ada@example.org>; "Hopper, Grace" <…>`, into rows. */
function splitRecipients(text: string): RosterRow[] | null {
  if (!text.split('\n').some((line) => line.split(/@[^\s<>@]+>/).length > 2)) return null;
  let number = 1;
  // Splitting leaves each address at the end of its part.
  return text.split(/(?<=@[^\s<>@,;]{1,255}>?)(?=[\s,;])/).flatMap((part) => {
    number += part.split('\n').length - 1;
    const entry = collapseSpaces(part)
      .replaceAll('"', '')
      .replace(/^[\s,;]*(?:(?:to|b?cc):)?/i, '');
    return hasAlphanumeric(entry) ? [{ number, cells: [entry] }] : [];
  });
}

/** Columns of the same kind can hold the same field of different students. */
function getColumnKind(column: readonly string[]): string {
  const cells = column.filter(Boolean);
  if (isMostly(cells, isEmailAddress)) return 'email';
  if (areRowNumbers(cells)) return 'number';
  if (!areDistinct(cells)) return 'text';
  const findId = (cell: string): string => cell.split(/[\s<>()]+/).find(isIdOrEmail) ?? '';
  const ids = cells.map(findId);
  if (!isMostly(ids, (id) => id.length > 1 && !DATE_OR_SCORE.test(id))) return 'text';
  const format = getIdFormat(ids.find(Boolean) ?? '').replace(/^@.*/, '@');
  return `${isMostly(cells, looksLikeId) ? 'id' : 'line'} ${format}`;
}

/** Finds columns that repeat, as in `s1,Ada,,s2,Bob`. Returns null if a row is one student. */
function findBlocks(rows: readonly RosterRow[]): number[][] | null {
  const columns = listColumns(rows);
  const used = [...columns.keys()].filter((x) => columns[x]?.some(Boolean));
  // An empty column is evidence of blocks, so the IDs may then differ in length.
  const hasGap = used.length > 3 && used.some((x, at) => at > 0 && x - 1 !== used[at - 1]);
  const kinds = used
    .map((x) => getColumnKind(columns[x] ?? []))
    .map((kind) => (hasGap ? kind.replace(/([a9])\1+/g, '$1') : kind));
  for (let width = 1; 2 * width <= used.length; width++) {
    const repeats = used.length % width === 0 && kinds.every((one, x) => one === kinds[x % width]);
    if (!repeats || kinds.every((kind) => kind === 'text' || kind === 'number')) continue;
    return Array.from({ length: used.length / width }, (_, at) =>
      used.slice(at * width, (at + 1) * width),
    );
  }
  return null;
}

/** Splits one line of IDs, addresses or names, or several lines of usernames, into rows. */
function splitEnumeration(tables: readonly RosterRow[][]): RosterRow[] | null {
  const listItems = (rows: readonly RosterRow[]): RosterRow[] =>
    rows.flatMap(({ number, cells }) =>
      cells.filter(hasAlphanumeric).map((cell) => ({ number, cells: [cell] })),
    );
  const rows = tables.reduce((a, b) => (listItems(b).length > listItems(a).length ? b : a));
  const items = listItems(rows);
  const cells = items.flatMap((item) => item.cells);
  if (rows.length !== 1) {
    // A table would have a column that holds only IDs.
    const hasIdColumn = listColumns(rows).some((column) => column.every(looksLikeId));
    return cells.every(looksLikeUsername) && cells.some(looksLikeId) && !hasIdColumn ? items : null;
  }
  const words = items.flatMap(splitAtSpaces);
  const areUsernames = words.every(looksLikeUsername) && words.filter(looksLikeId).length > 1;
  if (areUsernames || words.every(looksLikeId) || words.every(isEmailAddress))
    return words.map((word) => ({ number: rows[0]?.number ?? 1, cells: [word] }));
  // Two words are one name, as in "Lovelace, Ada".
  const isName = (cell: string): boolean =>
    !/[\d@]/.test(cell) && (cells.length > 2 || cell.includes(' '));
  return cells.every(looksLikeUsername) || cells.every(isName) ? items : null;
}

/** True for 31, 32 and 35, and false for 12 and 57, which are more likely IDs than row numbers. */
function hasFewGaps(cells: readonly string[]): boolean {
  const numbers = cells.filter(Boolean).map((cell) => Number(cell.replace(/\D/g, '')));
  const [min = 0, ...rest] = numbers.toSorted((a, b) => a - b);
  return min <= 2 || (rest.at(-1) ?? min) - min <= 5 * numbers.length;
}

function inferHeader(rows: readonly RosterRow[]): Pick<RosterTable, 'header' | 'guesses'> {
  const columns = listColumns(rows);
  const codes = columns.filter((cells) => isMostly(cells, looksLikeId) && areDistinct(cells));
  const ids = codes.filter((cells) => !isMostly(cells, (cell) => DATE_OR_SCORE.test(cell)));
  const email = columns.find((cells) => isMostly(cells, isEmailAddress));
  const words = columns.filter((cells) => isMostly(cells, (cell) => /^[^\d@]+$/.test(cell)));
  const isLong = (cells: readonly string[]): boolean =>
    isMostly(cells, ({ length }) => length >= MIN_ID_LENGTH);
  const [best] = ids.filter((cells) => !countsFromOne(cells));
  const numbers = ids.find(areRowNumbers);
  const username = columns.find(
    (cells) =>
      cells.every((cell) => cell === '' || looksLikeUsername(cell)) &&
      cells.some(Boolean) &&
      areDistinct(cells) &&
      (cells.some(looksLikeId) || words.some((names) => !isMostly(names, looksLikeUsername))),
  );
  const own = best && areRowNumbers(best) && hasFewGaps(best) ? ids.find(isLong) : best;
  // An address or a username replaces only numbers that start at the top of a list.
  const isNumbering = numbers?.some((cell) => Number.parseInt(cell, 10) <= 2) ?? true;
  const other = isNumbering ? (email ?? username) : undefined;
  const id = own ?? other ?? best ?? ids[0] ?? codes[0];
  const [first, second] = words.filter((cells) => cells !== id);
  const last = isMostly(first ?? [], (cell) => cell.includes(' ')) ? undefined : second;
  const labels = new Map([
    [last, 'Last name'],
    [first, last === undefined ? 'Name' : 'First name'],
    [id, 'Student ID'],
    [email, 'Email'],
  ]);
  const header = nameColumns(
    columns.map((cells) => labels.get(cells) ?? ''),
    columns.length,
  );
  if (numbers === undefined || numbers === id) return { header, guesses: [] };
  const sample = numbers.filter(Boolean).slice(0, 3).join(', ');
  const column = columns.indexOf(numbers) + 1;
  return { header, guesses: [`The numbers in column ${column} (${sample}) were not read as IDs.`] };
}

/** True if `word` is to `ids` what `asmith` is to `bchen2` and `cdiaz14`, and so is not a heading. */
function isUsernameAmong(word: string, ids: readonly string[]): boolean {
  const getCase = (text: string): string =>
    text.slice(0, 2).replace(/[a-z]/g, 'a').replace(/[A-Z]/g, 'A');
  const isSimilar = (id: string): boolean =>
    getCase(id) === getCase(word) &&
    (/^[a-z][a-z._-]{2,}\d{0,2}$/i.test(id) || id.replace(/\d+$/, '').length === word.length);
  return /^[a-z][a-z._-]+$/i.test(word) && ids.some(isSimilar);
}

/** Words above a column of IDs are a title, or a header in an unknown language. */
function countHeadingRows(rows: readonly RosterRow[]): number {
  const hasId = ({ cells }: RosterRow): boolean => cells.some(isIdOrEmail);
  const { length } = rows.filter(hasId);
  if (2 * length < rows.length || length === 0) return 0;
  const below = listColumns(rows.slice(rows.findIndex(hasId)));
  const idColumns = below.map((cells) => (cells.some(looksLikeId) ? cells : []));
  return rows.findIndex(
    (row) => hasId(row) || row.cells.some((cell, x) => isUsernameAmong(cell, idColumns[x] ?? [])),
  );
}

/** Finds lines such as "CS 425, fall", "Group 2" and "Total: 30" in a list. */
function findRemarks(rows: readonly RosterRow[]): RosterRow[] {
  const lines = rows.map(splitAtSpaces);
  const words = lines.filter(({ length }) => length === 1).flat();
  const isWordList = words.length > 1 && 2 * words.length >= rows.length;
  const formats = new Set(words.map(getIdFormat));
  const areIds = isMostly(words, isIdOrEmail);
  const hasLongId = (line: readonly string[]): boolean =>
    line.some((word) => isIdOrEmail(word) && word.length >= MIN_ID_LENGTH);
  const areIdsLong = isMostly(lines, hasLongId);
  const isRemark = (line: readonly string[]): boolean => {
    const [first = '', second] = line;
    if (second === undefined || line.some(isEmailAddress)) return false;
    if (looksLikeId(first) && /^\p{Lu}/u.test(second)) return false;
    const ids = line.filter(looksLikeId);
    if (ids.length === 0) return isWordList && areIds;
    if (isWordList) return !ids.some((id) => formats.has(getIdFormat(id)));
    return areIdsLong && !hasLongId(line);
  };
  return rows.filter((_, y) => isRemark(lines[y] ?? []));
}

/** `tables` holds the rows of `text` for each possible delimiter, the least common one first. */
export function readHeaderlessRoster(text: string, tables: readonly RosterRow[][]): RosterTable {
  const isSplit = ({ cells }: RosterRow): boolean =>
    cells.length > 1 &&
    (cells.some(isIdOrEmail) ||
      (cells.some(looksLikeUsername) && cells.some((cell) => /^\p{Lu}/u.test(cell))) ||
      cells.every((cell) => cell.split(/[ <>()]/).some(isIdOrEmail)));
  const countSplit = (rows: readonly RosterRow[]): number => rows.filter(isSplit).length;
  const words = (tables[0] ?? []).map((row) => ({ ...row, cells: splitAtSpaces(row) }));
  const isGrid =
    words.every(({ cells }) => cells.every(isIdOrEmail)) && findBlocks(words)?.[0]?.length === 1;
  const best = [...tables, isGrid ? words : []].reduce((a, b) =>
    countSplit(b) > countSplit(a) ? b : a,
  );
  const items = splitRecipients(text) ?? splitEnumeration(tables);
  const hasColumns = items === null && best.length > 0 && 2 * countSplit(best) >= best.length;
  const lines = items ?? (hasColumns ? best : (tables[0] ?? []));
  const remarks = new Set(
    hasColumns ? [] : [...findRemarks(lines), ...findHeadingsAmongNames(lines)],
  );
  const kept = lines.filter((row) => !remarks.has(row));
  const all = hasColumns ? kept : splitLines(kept);
  const start = countHeadingRows(all);
  const blocks = hasColumns ? findBlocks(all.slice(start)) : null;
  const stacked = blocks ? stackBlocks(all.slice(start), blocks) : all.slice(start);
  const rows = blocks?.[0]?.length === 1 ? splitLines(stacked) : stacked;
  const { header, guesses } = inferHeader(rows);
  const perRow = `Each row was read as ${blocks?.length} students side by side.`;
  return {
    header,
    rows,
    skipped: [...kept.slice(0, start), ...remarks],
    layout: hasColumns && rows === stacked ? 'columns' : 'list',
    guesses: [...(blocks && kept.length > 1 ? [perRow] : []), ...guesses],
  };
}
