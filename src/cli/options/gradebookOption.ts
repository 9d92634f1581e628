/** The options `--gradebook`, `--replace` and `--tell-answers`. */
import type { ClassGrades } from '../../grading/gradeTypes';
import type { Gradebook } from '../../grading/gradebooks/gradesCsv';
import { GRADEBOOKS, listGradebookStudents } from '../../grading/gradebooks/gradesCsv';
import {
  findExportedColumns,
  findWorksheetProblem,
} from '../../grading/gradebooks/moodleWorksheet';
import { findGradeColumns, listManualEntries } from '../../grading/gradebooks/manualEntries';
import { truncateWithEllipsis } from '../../scenario/validation/validationProblems';
import { createUsageError } from '../exitCodesAndErrors';
import type { CliArgs } from './optionParsing';
import { parseChoiceOption } from './optionParsing';
import { formatCountWithNoun } from '../output/terminalFormatting';

export function parseGradebookOption({ options, flags }: CliArgs): Gradebook | undefined {
  const { gradebook, out, format, roster } = options;
  const choice =
    gradebook === undefined ? undefined : parseChoiceOption('gradebook', gradebook, GRADEBOOKS);
  if (flags.has('replace') && (choice === undefined || roster === undefined))
    throw createUsageError(
      '--replace needs --gradebook, and the export from your LMS as --roster.',
    );
  if (flags.has('tell-answers') && !choice?.startsWith('moodle'))
    throw createUsageError('--tell-answers needs --gradebook moodle or moodle-worksheet.');
  if (choice !== undefined && out === undefined && format !== undefined)
    throw createUsageError('--gradebook and --format can be used together only with --out.');
  return choice;
}

export function requireUsableGradebook(grades: ClassGrades, gradebook?: Gradebook): void {
  const problem = gradebook === 'moodle-worksheet' ? findWorksheetProblem(grades) : null;
  if (problem !== null) throw createUsageError(problem);
}

function listManualFindings(grades: ClassGrades, replaces: boolean): string[] {
  const entries = listManualEntries(grades);
  const lines = entries.map(({ student, lms, grade, comment }) => {
    const quoted = comment && ` and the comment "${truncateWithEllipsis(comment, 60)}"`;
    return `${replaces ? 'Replaced' : 'Left alone'}: ${student.name || student.id}: ${lms} has ${grade ? `the grade ${grade}` : 'no grade'}${quoted}. Conclave gives ${student.total} of ${grades.maxTotal} points.`;
  });
  return replaces || lines.length === 0
    ? lines
    : [...lines, `To overwrite what was entered in ${entries[0]?.lms}, add --replace.`];
}

export function listGradebookFindings(
  grades: ClassGrades,
  gradebook: Gradebook | undefined,
  replaces: boolean,
): string[] {
  if (gradebook === undefined) return [];
  const leftOut = grades.students.length - listGradebookStudents(grades, gradebook).length;
  return [
    ...listManualFindings(grades, replaces),
    gradebook !== 'moodle-worksheet' &&
      findGradeColumns(grades) === null &&
      `No roster with a column for "${grades.lesson}" was given, so the import overwrites any existing grades.`,
    leftOut > 0 &&
      `The gradebook file omits ${formatCountWithNoun(leftOut, 'row')} with no grade, a shared ID or no match in the roster.`,
    gradebook === 'moodle-worksheet' &&
      findExportedColumns(grades) === null &&
      'The worksheet is in English, with grades out of 100. For other settings, and always for group work, give the worksheet from Moodle as --roster.',
  ].filter((line) => line !== false);
}
