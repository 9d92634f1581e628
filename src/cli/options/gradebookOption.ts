/** The options `--gradebook` and `--replace` of `grade` and `test`. */
import type { ClassGrades } from '../../grading/gradeTypes';
import type { Gradebook } from '../../grading/gradebooks/gradesCsv';
import { GRADEBOOKS, listGradebookStudents } from '../../grading/gradebooks/gradesCsv';
import {
  findExportedColumns,
  findWorksheetProblem,
  listManualEntries,
} from '../../grading/gradebooks/moodleWorksheet';
import { truncateWithEllipsis } from '../../scenario/validation/validationProblems';
import { createUsageError } from '../exitCodesAndErrors';
import type { CliArgs } from './optionParsing';
import { parseChoiceOption } from './optionParsing';
import { formatCountWithNoun } from '../output/terminalFormatting';

export function parseGradebookOption({ options, flags }: CliArgs): Gradebook | undefined {
  const { gradebook, out, format, roster } = options;
  const choice =
    gradebook === undefined ? undefined : parseChoiceOption('gradebook', gradebook, GRADEBOOKS);
  if (flags.has('replace') && (choice !== 'moodle-worksheet' || roster === undefined))
    throw createUsageError(
      '--replace needs --gradebook moodle-worksheet, and the worksheet from Moodle as --roster.',
    );
  if (choice !== undefined && out === undefined && format !== undefined)
    throw createUsageError('--gradebook and --format can be used together only with --out.');
  return choice;
}

export function requireUsableGradebook(grades: ClassGrades, gradebook?: Gradebook): void {
  const problem = gradebook === 'moodle-worksheet' ? findWorksheetProblem(grades) : null;
  if (problem !== null) throw createUsageError(problem);
}

function listManualFindings(grades: ClassGrades, replaces: boolean): string[] {
  const lines = listManualEntries(grades).map(({ student, grade, comment }) => {
    const quoted = comment && ` and the comment "${truncateWithEllipsis(comment, 60)}"`;
    return `${replaces ? 'Replaced' : 'Left alone'}: ${student.name || student.id}: Moodle has ${grade ? `the grade ${grade}` : 'no grade'}${quoted}. Conclave gives ${student.total} of ${grades.maxTotal} points.`;
  });
  return replaces || lines.length === 0
    ? lines
    : [...lines, 'To overwrite what was entered in Moodle, add --replace.'];
}

export function listGradebookFindings(
  grades: ClassGrades,
  gradebook: Gradebook | undefined,
  replaces: boolean,
): string[] {
  if (gradebook === undefined) return [];
  const leftOut = grades.students.length - listGradebookStudents(grades, gradebook).length;
  return [
    ...(gradebook === 'moodle-worksheet' ? listManualFindings(grades, replaces) : []),
    leftOut > 0 &&
      `The gradebook file omits ${formatCountWithNoun(leftOut, 'row')} with no grade, a shared ID or no match in the roster.`,
    gradebook === 'moodle-worksheet' &&
      findExportedColumns(grades) === null &&
      'The worksheet is in English, with grades out of 100. For other settings, and always for group work, give the worksheet from Moodle as --roster.',
  ].filter((line) => line !== false);
}
