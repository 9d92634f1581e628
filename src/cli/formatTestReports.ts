/** Formats the results of an assignment's tests, as text for one program and as CSV for many. */
import { isUngraded } from '../assignments/testResults';
import type { Assignment, AssignmentReport } from '../assignments/types';
import { formatCsvRow } from '../lib/csvWriter';
import { formatMs, formatTable, wrapText } from './terminalFormatting';

export interface GradedSubmission extends AssignmentReport {
  /** The name of the file or subfolder. */
  readonly submission: string;
  readonly file: string;
}

const countPassed = ({ tests }: AssignmentReport): number =>
  tests.filter(({ passed }) => passed).length;
/** The reason for a missing grade comes before any failure. */
const findFirstFailure = ({ tests }: AssignmentReport) => {
  const failures = tests.filter((test) => !test.passed);
  return failures.find(isUngraded) ?? failures[0];
};

export function formatTestReport(report: AssignmentReport, width: number): string[] {
  const explained = new Map<string, string>();
  const lines = report.tests.flatMap((test) => {
    if (test.passed) return [`PASS  ${test.name}`];
    const { name, expected, actual, event, atMs, link, scenario, shrinking } = test;
    if (isUngraded(test)) return [`STOP  ${name}`, ...wrapText(actual, width, '      ')];
    const same = explained.get(actual);
    if (same !== undefined) return [`FAIL  ${name} (same failure as "${same}")`];
    explained.set(actual, name);
    const replay =
      link ?? 'The program is too long for a link. Use `scenario` from the JSON report.';
    return [
      `FAIL  ${name}`,
      ...wrapText(expected, width, '      Expected: '),
      ...wrapText(actual, width, '      Actual:   '),
      ...(shrinking === undefined ? [] : wrapText(shrinking, width, '      Note:     ')),
      ...(scenario === null
        ? []
        : [
            `      Where:    event ${event}, at ${formatMs(atMs ?? 0)}`,
            `      Replay:   ${replay}`,
          ]),
    ];
  });
  return [
    report.assignment,
    '',
    ...lines,
    '',
    report.graded === false
      ? 'Not graded, because a test could not be finished.'
      : `${countPassed(report)} of ${report.tests.length} tests passed.`,
  ];
}

export function formatGradesTable(graded: readonly GradedSubmission[], width: number): string[] {
  const rows = graded.map((one) => {
    const failure = findFirstFailure(one);
    const why = failure === undefined ? '' : `${failure.name}: ${failure.actual}`;
    const score = one.graded === false ? 'not graded' : `${countPassed(one)}/${one.tests.length}`;
    return [one.submission, score, why];
  });
  return formatTable([['Submission', 'Passed', 'First failure'], ...rows], width);
}

/** Each test has a column with 1 or 0, so that a spreadsheet can weight the tests. Without a verdict, all grade cells are empty. */
export function formatGradesCsv(
  { tests }: Assignment,
  graded: readonly GradedSubmission[],
): string[] {
  const names = tests.map(({ name }) => name);
  const header = ['submission', 'file', 'passed', 'testsPassed', 'tests', ...names];
  const rows = graded.map((one) => {
    const { name, expected, actual, link } = findFirstFailure(one) ?? {};
    const showGrade = <T>(value: T): T | '' => (one.graded === false ? '' : value);
    const marks = one.tests.map(({ passed }) => showGrade(Number(passed)));
    return [
      one.submission,
      one.file,
      showGrade(one.passed),
      showGrade(countPassed(one)),
      tests.length,
      ...marks,
      name,
      expected,
      actual,
      link,
    ];
  });
  return [[...header, 'firstFailure', 'expected', 'actual', 'link'], ...rows].map(formatCsvRow);
}
