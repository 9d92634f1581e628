/** Writes grades as CSV: in detail, or for the gradebook import of Moodle or Canvas. */
import type { CsvValue } from '../../lib/csvWriter';
import { BYTE_ORDER_MARK, formatCsvRow } from '../../lib/csvWriter';
import { groupBy } from '../../lib/collections/groupBy';
import { normalizeStudentId } from '../../lessons/templates/instanceIdentity';
import type { ClassGrades, StudentGrade } from '../gradeTypes';
import { listReasons } from './feedback';
import { findGradeColumns, listManualEntries } from './manualEntries';
import { describeChange } from './markChanges';
import { formatComment, listWorksheetLines, listWorksheetStudents } from './moodleWorksheet';
import type { IdentifierKind } from '../rosters/rosterColumns';
import { getIdentifierKind, isEmailAddress } from '../rosters/rosterColumns';

export const GRADEBOOKS = ['moodle-worksheet', 'moodle', 'canvas'] as const;
export type Gradebook = (typeof GRADEBOOKS)[number];

type Rows = readonly (readonly CsvValue[])[];

/**
 * Returns the students in a gradebook file. Moodle aborts the import at an unknown student, and both
 * systems erase an existing grade if its cell is empty, so those rows are left out.
 */
export function listGradebookStudents(grades: ClassGrades, gradebook?: Gradebook): StudentGrade[] {
  if (gradebook === 'moodle-worksheet') return listWorksheetStudents(grades);
  const graded = grades.students.filter(({ status }) => status === 'graded');
  if (grades.hasRoster) return graded.filter(({ roster }) => roster !== null);
  // If two students entered one ID, its owner could get the other's grade.
  const byId = groupBy(graded, ({ id }) => normalizeStudentId(id));
  return [...byId].flatMap(([id, group]) => (id !== '' && group.length === 1 ? group : []));
}

function findRosterCell({ roster }: StudentGrade, kind: IdentifierKind): string | undefined {
  return Object.entries(roster ?? {}).find(([header]) => getIdentifierKind(header) === kind)?.[1];
}

/** The ID stands in for the student number, unless it is an email address or the roster has both. */
const getStudentNumber = (student: StudentGrade): string =>
  findRosterCell(student, 'number') ?? (isEmailAddress(student.id) ? '' : student.id);

const getEmail = ({ id, email }: StudentGrade): string => email || (isEmailAddress(id) ? id : '');

function listDetailedRows(grades: ClassGrades, base: string): Rows {
  const { columns, maxTotal, students } = grades;
  const titles = columns.map(({ title, maxPoints }) => `${title} (max ${maxPoints})`);
  const last = ['Flags', 'Reasons', 'Notes', 'File', 'Link'];
  return [
    ['Student ID', 'Name', 'Email', 'Status', ...titles, `Total (max ${maxTotal})`, ...last],
    ...students.map((student) => [
      student.id,
      student.name,
      student.email,
      student.status,
      ...columns.map((_, x) => student.scores[x]?.points),
      student.total,
      student.flags.map(({ message }) => message).join(' '),
      listReasons(grades, student).join(' '),
      [...student.notes, ...describeChange(student)].join(' '),
      student.source,
      student.link && base + student.link,
    ]),
  ];
}

/** Moodle lets the lecturer map the columns. It needs one that identifies every student. */
function listMoodleRows(
  grades: ClassGrades,
  students: readonly StudentGrade[],
  tellsAnswers: boolean,
): Rows {
  const candidates: readonly (readonly [string, (student: StudentGrade) => string])[] = [
    ['ID number', getStudentNumber],
    ['Email address', getEmail],
    ['Username', (student) => findRosterCell(student, 'login') ?? ''],
  ];
  // For an empty identifier, Moodle gives the grade to the student of the previous row.
  const complete = candidates.filter(([, getCell]) => students.every((one) => getCell(one) !== ''));
  const identifiers: typeof candidates = complete.length > 0 ? complete : [['ID', ({ id }) => id]];
  return [
    [...identifiers.map(([header]) => header), 'Full name', grades.lesson, 'Feedback'],
    ...students.map((student) => [
      ...identifiers.map(([, getCell]) => getCell(student)),
      student.name,
      student.total,
      formatComment(grades, student, tellsAnswers),
    ]),
  ];
}

/**
 * Canvas requires these first columns, and takes every further one for an assignment. It finds a
 * student by its own ID, then by the SIS IDs, then by name.
 */
function listCanvasRows(grades: ClassGrades, students: readonly StudentGrade[]): Rows {
  const { lesson, maxTotal } = grades;
  const existing = findGradeColumns(grades);
  const assignment = existing?.lms === 'Canvas' ? existing.grade : lesson;
  return [
    ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', assignment],
    ['Points Possible', '', '', '', '', maxTotal],
    ...students.map((student) => {
      const { name, roster, total } = student;
      const section = roster?.['Section'];
      const isFromCanvas = section !== undefined && roster?.['SIS Login ID'] !== undefined;
      return [
        // A student's own text must not turn the row into the one that sets the points.
        (name || student.id).replaceAll('Points Possible', ''),
        isFromCanvas ? roster['ID'] : '',
        isFromCanvas ? roster['SIS User ID'] : getStudentNumber(student),
        findRosterCell(student, 'login') ?? getEmail(student),
        section,
        total,
      ];
    }),
  ];
}

const joinLines = (lines: readonly string[]): string => lines.map((line) => `${line}\r\n`).join('');
const formatRows = (rows: Rows): string => joinLines(rows.map(formatCsvRow));

interface GradesCsvOptions {
  /** The app's URL, which makes the links in the detailed table clickable. */
  readonly base?: string;
  /** Makes a gradebook file replace the grades and comments that were entered in the LMS. */
  readonly replaces?: boolean;
  /** Adds the correct answers to Moodle's comments. Students could pass them on to someone who has an extension. */
  readonly tellsAnswers?: boolean;
}

export function formatGradesCsv(
  grades: ClassGrades,
  gradebook?: Gradebook,
  { base = '', replaces = false, tellsAnswers = false }: GradesCsvOptions = {},
): string {
  if (gradebook === undefined) return formatRows(listDetailedRows(grades, base));
  const kept = new Set(replaces ? [] : listManualEntries(grades).map(({ student }) => student));
  const students = listGradebookStudents(grades, gradebook).filter((one) => !kept.has(one));
  if (gradebook === 'moodle-worksheet')
    return joinLines(listWorksheetLines(grades, students, tellsAnswers));
  if (gradebook === 'moodle') return formatRows(listMoodleRows(grades, students, tellsAnswers));
  return formatRows(listCanvasRows(grades, students));
}

/** The file that the page and `grade --out` save. Only the one for spreadsheets needs a byte order mark. */
export const formatGradesCsvFile = (
  grades: ClassGrades,
  gradebook?: Gradebook,
  options?: GradesCsvOptions,
): string =>
  (gradebook === undefined ? BYTE_ORDER_MARK : '') + formatGradesCsv(grades, gradebook, options);
