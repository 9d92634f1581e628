/** The option `--gradebook` of `grade` and `test`. */
import type { ClassGrades } from '../../grading/gradeTypes';
import type { Gradebook } from '../../grading/gradebooks/gradesCsv';
import { GRADEBOOKS, listGradebookStudents } from '../../grading/gradebooks/gradesCsv';
import {
  findExportedColumns,
  findWorksheetProblem,
} from '../../grading/gradebooks/moodleWorksheet';
import { createUsageError } from '../exitCodesAndErrors';
import type { CliArgs } from './optionParsing';
import { parseChoiceOption } from './optionParsing';
import { formatCountWithNoun } from '../output/terminalFormatting';

export function parseGradebookOption({
  gradebook,
  out,
  format,
}: CliArgs['options']): Gradebook | undefined {
  if (gradebook === undefined) return undefined;
  const choice = parseChoiceOption('gradebook', gradebook, GRADEBOOKS);
  if (out === undefined && format !== undefined)
    throw createUsageError('--gradebook and --format can be used together only with --out.');
  return choice;
}

export function requireUsableGradebook(grades: ClassGrades, gradebook?: Gradebook): void {
  const problem = gradebook === 'moodle-worksheet' ? findWorksheetProblem(grades) : null;
  if (problem !== null) throw createUsageError(problem);
}

export function listGradebookFindings(grades: ClassGrades, gradebook?: Gradebook): string[] {
  if (gradebook === undefined) return [];
  const leftOut = grades.students.length - listGradebookStudents(grades, gradebook).length;
  return [
    leftOut > 0 &&
      `The gradebook file omits ${formatCountWithNoun(leftOut, 'row')} with no grade, a shared ID or no match in the roster.`,
    gradebook === 'moodle-worksheet' &&
      findExportedColumns(grades) === null &&
      'The worksheet is in English, with grades out of 100. For other settings, and always for group work, give the worksheet from Moodle as --roster.',
  ].filter((line) => line !== false);
}
