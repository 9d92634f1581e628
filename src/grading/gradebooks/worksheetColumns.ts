/** Finds the columns of Moodle's grading worksheet. Its headers are in the teacher's language, but their order is fixed. */

type Row = { readonly [header: string]: string };

/** The headers that Moodle's import needs. */
export interface WorksheetColumns {
  readonly identifier: string;
  readonly grade: string;
  readonly modified: string;
  /** Absent if the assignment takes no comments. */
  readonly feedback: string | undefined;
  /** NaN if the assignment is graded on a scale of words. */
  readonly maxGrade: number;
}

export const ENGLISH_WORKSHEET = {
  identifier: 'Identifier',
  grade: 'Grade',
  modified: 'Last modified (grade)',
  feedback: 'Feedback comments',
  maxGrade: 100,
} as const satisfies WorksheetColumns;

/** The identifier, status, grade, maximum grade and lock come before the two times. */
const MIN_COLUMNS_BEFORE_TIMES = 5;

/** Returns the indexes of "Last modified (submission)" and "Last modified (grade)". */
function findTimeColumns(header: readonly string[]): readonly [number, number] | null {
  const stems = header.map((label) => /^([^(（]+)[(（]\D+[)）]$/.exec(label)?.[1]);
  const last = stems.findLastIndex(Boolean);
  const first = stems.indexOf(stems[last]);
  return first >= MIN_COLUMNS_BEFORE_TIMES && first < last ? [first, last] : null;
}

export const isWorksheetHeader = (header: readonly string[]): boolean =>
  findTimeColumns(header) !== null;

/** Ignores case, which differs between versions of Moodle. */
export const readCell = (row: Row | null, header: string): string | undefined =>
  Object.entries(row ?? {}).find(([label]) => label.toLowerCase() === header.toLowerCase())?.[1];

/** Returns 11 for "Participant 11". The same number is in the names of the student's files. */
export function findParticipantNumber(row: Row): string | undefined {
  const cell =
    readCell(row, ENGLISH_WORKSHEET.identifier) ??
    (isWorksheetHeader(Object.keys(row)) ? Object.values(row)[0] : '');
  return /\d+$/.exec(cell ?? '')?.[0];
}

export function parseGrade(cell = ''): number {
  const text = cell.normalize('NFKC').replace(',', '.');
  return /^\d+(?:\.\d+)?(?:e\+?\d\d?)?$/i.test(text) ? Number(text) : NaN;
}

/** Returns null if the row is not from a worksheet. */
export function findWorksheetColumns(row: Row): WorksheetColumns | null {
  const [header, cells] = [Object.keys(row), Object.values(row)];
  if (findParticipantNumber(row) === undefined) return null;
  const maxAt = header.findIndex((label) => /^(?:maximum grade|scale)$/i.test(label));
  const { feedback, modified } = ENGLISH_WORKSHEET;
  // A table without the times is not Moodle's own, so it says nothing about comments.
  const takesComments =
    readCell(row, feedback) !== undefined || readCell(row, modified) === undefined;
  if (maxAt >= 0)
    return {
      ...ENGLISH_WORKSHEET,
      feedback: takesComments ? feedback : undefined,
      maxGrade: parseGrade(cells[maxAt]),
    };
  const times = findTimeColumns(header);
  if (times === null) return null;
  const [submitted, graded] = times;
  // A marking workflow adds a column of words after the maximum grade.
  const at = submitted - (/\d/.test(cells[submitted - 2] ?? '') ? 2 : 3);
  return {
    identifier: header[0] ?? '',
    grade: header[at - 1] ?? '',
    modified: header[graded] ?? '',
    feedback: header[graded + 1],
    maxGrade: parseGrade(cells[at]),
  };
}
