/** Prints a report as Gradescope's `results.json`. */
import { getMaxPoints } from '../../assignments/awardPoints';
import type { Assignment, AssignmentReport } from '../../assignments/types';
import { formatProgramWarning } from '../../lib/programWarnings';
import { EXIT_CODES } from '../exitCodesAndErrors';
import type { ExitCode } from '../exitCodesAndErrors';
import { formatTestDetails, formatTestReport, formatTotals } from '../formatTestReports';
import type { CliIo } from '../stdioAndFileAccess';
import { stripControlCharacters } from '../terminalFormatting';

const WIDTH = 100;

const joinLines = (lines: readonly string[]): string =>
  lines.map(stripControlCharacters).join('\n');

/** Gradescope requires a score, so a report without a verdict goes to stderr instead. */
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
    output: joinLines([...formatTotals(report), ...warnings.map(formatProgramWarning)]),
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
  return EXIT_CODES.fine;
}
