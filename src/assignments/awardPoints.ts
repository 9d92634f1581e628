/** Turns the results of an assignment's tests into points. */
import { sumPoints } from '../lessons/sumPoints';
import { listSteps } from './testSteps';
import type { Assignment, AssignmentPoints, AssignmentTest, TestResult } from './types';

export const STARTER_NOTE = 'The unchanged starter earns no points.';

export const getMaxPoints = ({ points = 1 }: AssignmentTest): number => points;

export const getMaxTotal = ({ tests }: Assignment): number => sumPoints(tests.map(getMaxPoints));

/** Keeps names and indentation, because changing one may be all that the assignment asks for. */
const removeCommentLines = (source: string): string =>
  source
    .split(/\r\n?|\n/)
    .filter((line) => !/^\s*(?:$|#|\/\/)/.test(line))
    .map((line) => line.trimEnd())
    .join('\n');

export const isUntouchedStarter = (
  { starter, pythonStarter = starter }: Assignment,
  program: string,
): boolean =>
  [starter, pythonStarter].map(removeCommentLines).includes(removeCommentLines(program));

/** A program that does nothing may pass any other test. */
const requiresLeader = (test: AssignmentTest): boolean =>
  'search' in test || listSteps(test).some((step) => 'expect' in step && step.expect === 'leader');

function findReasonForNoPoints(
  assignment: Assignment,
  passed: readonly AssignmentTest[],
  program: string,
): string | null {
  if (isUntouchedStarter(assignment, program)) return STARTER_NOTE;
  if (passed.length > 0 && assignment.tests.some(requiresLeader) && !passed.some(requiresLeader))
    return 'A program earns points only if it passes at least one test that requires a leader.';
  return null;
}

/** `results` has one entry for each of the assignment's tests, all with a verdict. */
export function awardPoints(
  assignment: Assignment,
  results: readonly TestResult[],
  program: string,
): AssignmentPoints {
  const { tests } = assignment;
  const passed = tests.filter((_, at) => results[at]?.passed);
  const note = findReasonForNoPoints(assignment, passed, program);
  const byTest = tests.map((test) =>
    note === null && passed.includes(test) ? getMaxPoints(test) : 0,
  );
  return {
    total: sumPoints(byTest),
    max: getMaxTotal(assignment),
    byTest,
    ...(note !== null && { note }),
  };
}
