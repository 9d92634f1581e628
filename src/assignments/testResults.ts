/** Builds results without loading the sandbox, so that a watchdog's thread can report a test that it stopped. */
import { formatProgramError } from '../lib/programs/programError';
import type { ProgramErrorDetails } from '../lib/programs/programError';
import { mergeWarnings } from '../lib/programs/programWarnings';
import { awardPoints } from './awardPoints';
import type { Assignment, AssignmentReport, TestFailure, TestResult } from './types';

type FailedTest = Extract<TestResult, { passed: false }>;
type FailureReason = Pick<TestFailure, 'expected' | 'actual' | 'property' | 'programError'>;

export function describeProgramError(programError: ProgramErrorDetails): FailureReason {
  const actual = `${formatProgramError(programError)} ${programError.hint}`;
  return { expected: 'The program runs without an error.', actual, property: null, programError };
}

/** A failed test that has no run to show, because the program could not be read or loaded, or was stopped. */
export function failWithoutRun(name: string, cause: ProgramErrorDetails | string): FailedTest {
  const reason =
    typeof cause === 'string'
      ? {
          expected: 'The program loads and runs to the end of the test.',
          actual: cause,
          property: null,
          programError: null,
        }
      : describeProgramError(cause);
  return {
    name,
    passed: false,
    runs: 0,
    ...reason,
    event: null,
    atMs: null,
    link: null,
    scenario: null,
  };
}

/** A test that was stopped for a reason that may lie with the machine. */
export const leaveUngraded = (name: string, why: string): FailedTest => ({
  ...failWithoutRun(name, why),
  graded: false,
});

export const isUngraded = (test: TestResult): boolean => !test.passed && test.graded === false;

export function buildReport(
  assignment: Assignment,
  tests: readonly TestResult[],
  program: string,
): AssignmentReport {
  const graded = !tests.some(isUngraded);
  const warnings = mergeWarnings(tests.flatMap((test) => test.warnings ?? []));
  return {
    assignment: assignment.title,
    passed: tests.every(({ passed }) => passed),
    graded,
    ...(graded && { points: awardPoints(assignment, tests, program) }),
    ...(warnings.length > 0 && { warnings }),
    tests,
  };
}
