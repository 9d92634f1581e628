/** Fills in Moodle's grading worksheet. Without the exported one as the roster, it is in English and out of 100. */
import { roundDecimal } from '../../lib/roundDecimal';
import { formatCsvRow } from '../../lib/csvWriter';
import type { ClassGrades, Flag, StudentGrade } from '../gradeTypes';
import { detectGroupWork } from '../rosters/lmsAccounts';
import { listFeedback } from './feedback';
import { markComment } from './worksheetComments';
import type { WorksheetColumns } from './worksheetColumns';
import {
  ENGLISH_WORKSHEET,
  findParticipantNumber,
  findWorksheetColumns,
  readCell,
} from './worksheetColumns';

export const findExportedColumns = ({ students }: ClassGrades): WorksheetColumns | null =>
  findWorksheetColumns(students.find(({ roster }) => roster !== null)?.roster ?? {});

const isMismatch = ({ kind }: Flag): boolean => kind === 'nameMismatch';

function findIdentifier(
  { lmsId, roster, flags }: StudentGrade,
  exported: WorksheetColumns | null,
): string | undefined {
  const number = lmsId?.column === 'Identifier' ? lmsId.value : undefined;
  if (exported === null)
    return number && !flags.some(isMismatch) ? `Participant ${number}` : undefined;
  // A row with another number is a namesake's, or from another assignment.
  const isOwnRow =
    roster !== null && (number === undefined || number === findParticipantNumber(roster));
  return isOwnRow ? readCell(roster, exported.identifier) : undefined;
}

export function listWorksheetStudents(grades: ClassGrades): StudentGrade[] {
  const exported = findExportedColumns(grades);
  return grades.students.filter((one) => one.status === 'graded' && findIdentifier(one, exported));
}

/** Says why Moodle could not import the worksheet, or returns null. */
export function findWorksheetProblem(grades: ClassGrades): string | null {
  const exported = findExportedColumns(grades);
  if (exported !== null && !(exported.maxGrade > 0))
    return 'The worksheet has no maximum grade. In Moodle, set the grade type to Point, and download it again.';
  // A group's number may also be a student's, and only the exported worksheet can tell.
  const groupWork = exported === null ? detectGroupWork(grades.students) : null;
  if (groupWork !== null) return groupWork;
  // A late file matches by its name, even in another assignment's worksheet.
  const isFromZip = grades.students.some(({ lmsId }) => lmsId);
  const fits =
    !isFromZip || grades.students.some((one) => one.lmsId && findIdentifier(one, exported));
  if (fits && listWorksheetStudents(grades).length > 0) return null;
  const mismatch = grades.students.flatMap(({ flags }) => flags).find(isMismatch);
  if (mismatch !== undefined) return mismatch.message;
  return exported === null
    ? 'No submission has a Moodle participant number. Use the ZIP file from Moodle, or its grading worksheet as the roster. Group work needs both.'
    : 'No submission matches a row of the worksheet. Download both from the same assignment.';
}

/** Moodle shows a comment as HTML. */
const escapeComment = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');

export const scalePoints = (
  { maxTotal }: ClassGrades,
  { total }: StudentGrade,
  max: number,
): number => roundDecimal(((total ?? 0) * max) / (maxTotal || 1), 2);

export function formatComment(
  grades: ClassGrades,
  student: StudentGrade,
  tellsAnswers: boolean,
): string {
  const points = `Points: ${student.total} of ${grades.maxTotal}.`;
  const feedback = listFeedback(grades, student, tellsAnswers);
  return escapeComment(markComment([points, ...feedback].join(' ')));
}

/** Returns the lines of the file. Moodle keeps the grade and the comment of a student who has no line. */
export function listWorksheetLines(
  grades: ClassGrades,
  students: readonly StudentGrade[],
  tellsAnswers: boolean,
): string[] {
  const exported = findExportedColumns(grades);
  const { identifier, grade, modified, feedback, maxGrade } = exported ?? ENGLISH_WORKSHEET;
  const rows = students.map((student) => [
    findIdentifier(student, exported),
    scalePoints(grades, student, maxGrade),
    // With this time, Moodle protects a grade that was changed after the download.
    readCell(student.roster, modified) || '-',
    formatComment(grades, student, tellsAnswers),
  ]);
  return [[identifier, grade, modified, feedback], ...rows].map((row) =>
    row
      .slice(0, feedback === undefined ? -1 : undefined)
      // Moodle's mark for "never" is not a formula.
      .map((cell) => (cell === '-' ? cell : formatCsvRow([cell])))
      .join(','),
  );
}
