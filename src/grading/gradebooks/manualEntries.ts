/** Finds what a person has entered in the LMS, from its export that serves as the roster. */
import { roundDecimal } from '../../lib/roundDecimal';
import type { ClassGrades, StudentGrade } from '../gradeTypes';
import { collapseSpaces, hasAlphanumeric } from '../submissions/findLinks';
import { listFeedback } from './feedback';
import { findExportedColumns, scalePoints } from './moodleWorksheet';
import { ENGLISH_WORKSHEET, parseGrade, readCell } from './worksheetColumns';
import { isFormerFeedback, readOwnComment } from './worksheetComments';

/** What the export has for a student. */
export interface ManualEntry {
  readonly student: StudentGrade;
  readonly lms: GradeColumns['lms'];
  readonly grade: string;
  readonly comment: string;
}

/** The headers under which the roster has the grades and comments for this material. */
interface GradeColumns {
  readonly lms: 'Moodle' | 'Canvas';
  readonly grade: string;
  readonly comments: readonly string[];
}

/** Canvas writes `Homework 1 (4711)`. Moodle writes `Homework 1 (Real)` or `Assignment: Homework 1 (Feedback)`, in the teacher's language. */
export function findGradeColumns(grades: ClassGrades): GradeColumns | null {
  const { grade: inWorksheet, feedback } = findExportedColumns(grades) ?? {};
  if (inWorksheet !== undefined)
    return { lms: 'Moodle', grade: inWorksheet, comments: feedback ? [feedback] : [] };
  const headers = Object.keys(grades.students.find(({ roster }) => roster)?.roster ?? {});
  const fold = (text: string): string => collapseSpaces(text).normalize().toLowerCase();
  const isTitle = (text: string): boolean => fold(text) === fold(grades.lesson);
  const assignment = headers.find((one) => isTitle(one) || isTitle(one.replace(/ \(\d+\)$/, '')));
  if (assignment !== undefined)
    return !isTitle(assignment) || headers.includes('Section')
      ? { lms: 'Canvas', grade: assignment, comments: [] }
      : { lms: 'Moodle', grade: assignment, comments: ['Feedback'] };
  const [grade, ...others] = headers.filter((header) => {
    const [, item = ''] = /^(.+) \([^\d()]+\)$/.exec(header) ?? [];
    return isTitle(item) || isTitle(item.replace(/^[^\d:]+:/, ''));
  });
  const comments = others.filter((header) => !header.endsWith('(Letter)'));
  return grade === undefined ? null : { lms: 'Moodle', grade, comments };
}

const countDecimals = (cell: string): number => /^\d+[.,](\d+)$/.exec(cell)?.[1]?.length ?? 0;

const PERCENTAGE = /^([\d.,]+) ?%$/;

/** Returns the rows whose grade or comment a person has entered or changed. */
export function listManualEntries(grades: ClassGrades): ManualEntry[] {
  const columns = findGradeColumns(grades);
  if (columns === null) return [];
  const worksheet = findExportedColumns(grades);
  const students = grades.students.filter(({ status, roster }) => status === 'graded' && roster);
  // Moodle rounds grades as the course says, and a spreadsheet drops the zeros at their end.
  const cells = students.flatMap(({ roster }) => Object.values(roster ?? {}));
  const decimals = cells.reduce((most, cell) => Math.max(most, countDecimals(cell)), 0);

  function isManual({ student, grade, comment }: ManualEntry): boolean {
    const [, percentage] = PERCENTAGE.exec(grade) ?? [];
    const shown = parseGrade(percentage ?? grade);
    const max = percentage ? 100 : worksheet?.maxGrade;
    const known = listFeedback(grades, student, true);
    const stated = readOwnComment(comment, known);
    if (stated !== null) {
      // A gradebook's export does not tell its maximum, nor which of Conclave's files was imported.
      const maxima = max === undefined ? [stated.max, ENGLISH_WORKSHEET.maxGrade] : [max];
      const written = maxima.map((one) => roundDecimal(stated.share * one, 2));
      const places = percentage ? countDecimals(percentage) : decimals;
      return (
        grade !== '' && written.every((one) => roundDecimal(one, Math.min(2, places)) !== shown)
      );
    }
    // Every row that Conclave writes into a worksheet with comments has one.
    if (worksheet?.feedback !== undefined || grade === '') return grade + comment !== '';
    // Nothing tells who wrote this grade, but an equal one changes nothing.
    const isEqual = shown === scalePoints(grades, student, max ?? grades.maxTotal);
    return !isEqual || !isFormerFeedback(comment, known);
  }

  return students
    .map((student) => {
      const read = (header: string): string => readCell(student.roster, header) ?? '';
      const grade = read(columns.grade);
      const comments = columns.comments.map(read);
      return {
        student,
        lms: columns.lms,
        // Moodle exports a dash for no grade, and can repeat a grade as a percentage.
        grade: hasAlphanumeric(grade) ? grade : '',
        comment: comments
          .filter((one) => worksheet || !(one === '-' || PERCENTAGE.test(one)))
          .join(' ')
          .trim(),
      };
    })
    .filter(isManual);
}
