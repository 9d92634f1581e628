/** Recognizes what the cells of a roster contain, for rosters whose header does not say. */
import { isEmailAddress } from './rosterColumns';

export interface RosterRow {
  /** Counted from 1, as in a spreadsheet. */
  readonly number: number;
  readonly cells: readonly string[];
}

export interface RosterTable {
  readonly header: readonly string[];
  readonly rows: readonly RosterRow[];
  /** Titles, headings and comments. */
  readonly skipped: readonly RosterRow[];
  /** `header` is the file's own only in a `table`. A `list` has no columns in the file either. */
  readonly layout: 'table' | 'columns' | 'list';
  /** Choices that the file leaves open, as sentences. */
  readonly guesses: readonly string[];
}

export const looksLikeId = (cell: string): boolean => /\d/.test(cell) && !/[\s@]/.test(cell);

export const isIdOrEmail = (cell: string): boolean => looksLikeId(cell) || isEmailAddress(cell);

export const looksLikeUsername = (cell: string): boolean => /^[a-z][a-z\d._-]*$/.test(cell);

/** Equal for IDs of one format: `s1001` and `t2002` give `a9999`. Addresses give their domain. */
export const getIdFormat = (cell: string): string =>
  isEmailAddress(cell)
    ? cell.replace(/.*@/, '@')
    : cell.replace(/\p{L}/gu, 'a').replace(/\d/g, '9');

export const isMostly = <T>(items: readonly T[], test: (item: T) => boolean): boolean =>
  2 * items.filter((item) => test(item)).length > items.length;

export const SMALL_NUMBER = /^#?(?:0|[1-9]\d{0,2})[.):]?$/;

/** Rows may have been deleted or sorted since they were numbered. */
export const areRowNumbers = (cells: readonly string[]): boolean =>
  cells.every((cell) => cell === '' || SMALL_NUMBER.test(cell)) &&
  cells.some((cell) => /^#?\d\d?\D?$/.test(cell));

export const countsFromOne = (cells: readonly string[]): boolean =>
  cells.every((cell, y) => cell === String(y + 1));

export function listColumns(rows: readonly RosterRow[]): string[][] {
  const width = rows.reduce((max, { cells }) => Math.max(max, cells.length), 0);
  return Array.from({ length: width }, (_, x) => rows.map(({ cells }) => cells[x] ?? ''));
}

/** Puts blocks of columns that stand side by side below each other. A block lists column indexes. */
export const stackBlocks = (
  rows: readonly RosterRow[],
  blocks: readonly (readonly number[])[],
): RosterRow[] =>
  blocks
    .flatMap((block) =>
      rows.map(({ number, cells }) => ({ number, cells: block.map((x) => cells[x] ?? '') })),
    )
    .filter(({ cells }) => cells.some(Boolean));
