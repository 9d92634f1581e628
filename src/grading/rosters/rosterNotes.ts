/** Tells the lecturer where a roster's IDs came from, and which parts of the file were not read. */
import { groupBy } from '../../lib/collections/groupBy';
import type { Problem } from '../../scenario/types';
import {
  createValidationProblem,
  formatValueForErrorMessage as quote,
} from '../../scenario/validation/validationProblems';
import type { RosterRow, RosterTable } from './rosterCells';
import { areRowNumbers, getIdFormat, isIdOrEmail } from './rosterCells';
import { findNameColumns } from './rosterColumns';

const MAX_ROWS_NAMED = 5;
/** Shorter IDs cannot be told from grades. */
const MIN_RECOGNIZED_LENGTH = 4;

/** `idAt` is -1 if the students' names serve as IDs. */
export function describeIdSource({ header, layout }: RosterTable, idAt: number): string {
  const columns = idAt < 0 ? findNameColumns(header) : [idAt];
  if (layout === 'list') {
    const kind = idAt < 0 ? 'names' : header[idAt] === 'Email' ? 'email addresses' : 'entries';
    return `the ${kind} in the list`;
  }
  const noun = columns.length > 1 ? 'columns' : 'column';
  if (layout === 'columns') return `${noun} ${columns.map((x) => x + 1).join(' and ')}`;
  return `the ${noun} ${columns.map((x) => quote(header[x])).join(' and ')}`;
}

/** Returns one note that quotes the rows, or none if there are no rows. */
export function noteRows(rows: readonly RosterRow[], what: string, hint: string): Problem[] {
  if (rows.length === 0) return [];
  const named = rows
    .toSorted((a, b) => a.number - b.number)
    .slice(0, MAX_ROWS_NAMED)
    .map(({ number, cells }) => `${quote(cells.filter(Boolean).join(', '))} (row ${number})`);
  const more = rows.length > named.length ? ` and ${rows.length - named.length} more` : '';
  return [createValidationProblem('', `${what}: ${named.join(', ')}${more}.`, hint)];
}

export function noteRowNumbers(students: readonly { readonly id: string }[]): Problem[] {
  const ids = students.map(({ id }) => id);
  if (!areRowNumbers(ids) || !ids.includes('1')) return [];
  const problem = `The IDs (${ids.slice(0, 3).join(', ')}) look like row numbers.`;
  const hint = 'If students will enter other IDs, choose or add that column.';
  return [createValidationProblem('', problem, hint)];
}

/** Catches layouts that the reader does not know, by looking for more values in the IDs' format. */
export function noteUnreadIds(
  { rows }: RosterTable,
  students: readonly { readonly id: string; readonly otherIds: readonly string[] }[],
): Problem[] {
  const known = new Set(students.flatMap(({ id, otherIds }) => [id, ...otherIds]));
  const ids = students.map(({ id }) => id).filter(isIdOrEmail);
  const formats = new Set(ids.filter((id) => id.length >= MIN_RECOGNIZED_LENGTH).map(getIdFormat));
  const found = rows.flatMap(({ number, cells }) =>
    cells
      .flatMap((cell) => cell.split(/[\s,;<>()]+/))
      .filter((word) => !known.has(word) && formats.has(getIdFormat(word)))
      .map((word) => ({ number, cells: [word] })),
  );
  // A value that repeats is a year or a tutor.
  const unique = [...groupBy(found, ({ cells }) => cells[0]).values()].filter(
    ({ length }) => length === 1,
  );
  const hint = 'If these are students, put each in a row.';
  return noteRows(unique.flat(), 'Not read, although in the format of the IDs', hint);
}

/** Moodle's participant list has a column of groups, but none that tells teachers from students. */
export function warnOfStaff(header: readonly string[], isAnyoneMissing: boolean): string[] {
  if (
    !isAnyoneMissing ||
    !/^(?:groups|gruppen|groupes|grupos|gruppi|groepen)$/i.test(header.at(-1) ?? '')
  )
    return [];
  return [
    "Moodle's participant list includes teachers, so some of those without a submission may not be students. The grading worksheet lists only students.",
  ];
}
