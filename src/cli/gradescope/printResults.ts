/** Prints a report as Gradescope's `results.json`. */
import { awardPoints, getMaxPoints } from '../../assignments/awardPoints';
import type { Assignment, AssignmentReport } from '../../assignments/types';
import { formatProgramWarning } from '../../lib/programs/programWarnings';
import { EXIT_CODES } from '../exitCodesAndErrors';
import type { ExitCode } from '../exitCodesAndErrors';
import { formatTestDetails, formatTestReport, formatTotals } from '../output/formatTestReports';
import type { CliIo } from '../stdioAndFileAccess';
import { stripControlCharacters } from '../output/terminalFormatting';

const WIDTH = 100;

const joinLines = (lines: readonly string[]): string =>
  lines.map(stripControlCharacters).join('\n');

const PROVISIONAL =
  'This score is provisional: it counts only the tests that could be finished. Submit again, or ask your lecturer to grade the program.';

/** Gradescope shows 0 if it gets no score, so the tests that were finished count until someone looks. */
export const addProvisionalPoints = (
  assignment: Assignment,
  report: AssignmentReport,
  program: string,
): AssignmentReport => ({ points: awardPoints(assignment, report.tests, program), ...report });

/** Gradescope requires a score, so a report without points goes to stderr instead. */
export function printGradescopeResults(
  assignment: Assignment,
  report: AssignmentReport,
  io: CliIo,
): ExitCode {
  const { points, tests, warnings = [] } = report;
  if (points === undefined) {
    io.log(joinLines(formatTestReport(report, WIDTH)));
    return EXIT_CODES.budget;
  }
  const maxScores = assignment.tests.map(getMaxPoints);
  const results = {
    score: points.total,
    output: joinLines([
      ...(report.graded ? [] : [PROVISIONAL]),
      ...formatTotals(report),
      ...warnings.map(formatProgramWarning),
    ]),
    // The output quotes the student's code, which must not become HTML.
    output_format: 'text',
    test_output_format: 'text',
    tests: tests.map((test, at) => ({
      name: test.name,
      status: test.passed ? 'passed' : 'failed',
      score: points.byTest[at],
      max_score: maxScores[at],
      output: joinLines(formatTestDetails(test, WIDTH)),
    })),
  };
  io.out(`${JSON.stringify(results, null, 2)}\n`);
  return report.graded ? EXIT_CODES.fine : EXIT_CODES.budget;
}
