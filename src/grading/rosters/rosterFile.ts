/** Reads a roster from a text file, or from the sheet of a workbook that lists the students. */
import { groupBy } from '../../lib/collections/groupBy';
import type { Result } from '../../scenario/types';
import {
  createValidationProblem,
  formatValueForErrorMessage as quote,
} from '../../scenario/validation/validationProblems';
import { MAX_ANSWERS_FILE_BYTES } from '../../lessons/limits';
import { decodeAnswersFile } from '../../lessons/decodeAnswersFile';
import { parseHtmlToTextAndTables, startsWithHtml } from '../submissions/htmlToText';
import type { SheetCells } from '../submissions/readWorkbook';
import type { Roster } from './roster';
import { readRoster } from './roster';
import { findIdentifierColumns } from './rosterColumns';
import { hasGroupWord } from './rosterGroups';
import { parseRosterTable } from './rosterTable';
import { isZip } from '../submissions/submissionFiles';

const XLS_SIGNATURE = [0xd0, 0xcf, 0x11, 0xe0];

/** Returns null for a file without sheets. Some systems export a web page with tables, and call it `.xls`. */
async function readSheets(bytes: Uint8Array): Promise<Result<SheetCells[]> | null> {
  if (bytes.length > MAX_ANSWERS_FILE_BYTES) return null;
  if (isZip(bytes) || XLS_SIGNATURE.every((byte, at) => bytes[at] === byte))
    return (await import('../submissions/readWorkbook')).readWorkbook(bytes, isZip(bytes));
  const text = decodeAnswersFile(bytes);
  if (!text.ok || !startsWithHtml(text.value)) return null;
  const value = parseHtmlToTextAndTables(text.value, false, () => true)
    .filter((block) => typeof block !== 'string')
    .map((rows, at) => ({ name: `Table ${at + 1}`, rows }));
  return value.length > 0 ? { ok: true, value } : null;
}

/** Exports with fixed widths pad their cells with NUL. A binary file has other control codes too. */
const removePadding = (bytes: Uint8Array): Uint8Array =>
  bytes.length > MAX_ANSWERS_FILE_BYTES ||
  bytes.some((byte) => byte > 0 && byte < 9) ||
  decodeAnswersFile(bytes).ok
    ? bytes
    : bytes.filter((byte) => byte !== 0);

function joinCells(rows: SheetCells['rows']): string {
  // Excel puts each line of a CSV file with another delimiter into one cell.
  if (rows.every((row) => row.length <= 1)) return rows.join('\n');
  const escape = (cell: string): string =>
    /["\t\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
  const width = rows.reduce((max, row) => Math.max(max, row.length), 0);
  const join = (row: readonly string[]): string =>
    row.map(escape).join('\t') + '\t'.repeat(row.length && width - row.length);
  return rows.map(join).join('\n');
}

/** A group's name is often one cell that spans its members' rows. */
function repeatMergedGroups({ rows, merges = [] }: SheetCells): SheetCells['rows'] {
  const filled = rows.map((row) => [...row]);
  for (const [x, ranges] of groupBy(merges, ({ startCol }) => startCol)) {
    const headerAt = rows.findIndex((row) => hasGroupWord(row[x] ?? ''));
    if (headerAt < 0) continue;
    for (const { startRow, endRow } of ranges.filter((one) => one.startRow > headerAt))
      for (const row of filled.slice(startRow + 1, endRow + 1))
        if (row.length > 0) row[x] = rows[startRow]?.[x] ?? '';
  }
  return filled;
}

/** Takes the first sheet whose header names IDs, or else the longest. A cover sheet has neither. */
function chooseSheet(sheets: readonly SheetCells[]): SheetCells | undefined {
  const tables = sheets.map((sheet) => ({ sheet, ...parseRosterTable(joinCells(sheet.rows)) }));
  const withIds = tables.find(
    ({ layout, header, rows }) =>
      layout === 'table' && rows.length > 0 && findIdentifierColumns(header).length > 0,
  );
  return (withIds ?? tables.toSorted((a, b) => b.rows.length - a.rows.length)[0])?.sheet;
}

export async function openRosterFile(
  content: string | Uint8Array,
  idColumn?: string,
): Promise<Result<Roster>> {
  if (typeof content === 'string') return readRoster(content, idColumn);
  const sheets = await readSheets(content);
  if (sheets === null) return readRoster(removePadding(content), idColumn);
  if (!sheets.ok) return sheets;
  const chosen = chooseSheet(sheets.value);
  const roster = readRoster(chosen ? joinCells(repeatMergedGroups(chosen)) : '', idColumn);
  const others = sheets.value.filter((one) => one !== chosen).map(({ name }) => quote(name));
  if (others.length === 0) return roster;
  const note = createValidationProblem(
    '',
    `Only the sheet ${quote(chosen?.name)} was read, and not ${others.join(', ')}.`,
    'If that is wrong, put all students on the first sheet, with a column "Student ID".',
  );
  return roster.ok
    ? { ...roster, notes: [note, ...(roster.notes ?? [])] }
    : { ...roster, problems: [...roster.problems, note] };
}
