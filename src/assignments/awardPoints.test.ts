/** Tests the weights of tests, and the programs that earn nothing. */
import { expect, it } from 'vitest';
import { findAssignment } from './assignmentCatalog';
import { readAssignment } from './readAssignment';
import { buildReport, failWithoutRun, leaveUngraded } from './testResults';
import type { Assignment } from './types';

const raft = findAssignment('raft-election')!;
const award = (assignment: Assignment, passed: number[], program = 'own work') =>
  buildReport(
    assignment,
    assignment.tests.map(({ name }, at) =>
      passed.includes(at) ? { name, passed: true, runs: 1 } : failWithoutRun(name, 'Failed.'),
    ),
    program,
  ).points;
const weigh = (weights: unknown[]) =>
  readAssignment({ ...raft, tests: weights.map((points, at) => ({ ...raft.tests[at], points })) });

it('adds up the weights of the passed tests', () => {
  const read = weigh([0.1, 0.2, 5, 0]);
  expect(read.ok && award(read.value, [0, 1, 3])).toEqual({
    total: 0.3,
    max: 5.3,
    byTest: [0.1, 0.2, 0, 0],
  });
  expect(weigh([1, -1])).toMatchObject({ ok: false, problems: [{ path: 'tests[1].points' }] });
});

it('counts the tests of safety only for a program that can elect a leader', () => {
  expect(award(raft, [7, 8, 9, 10])).toMatchObject({
    total: 0,
    max: 14,
    note: expect.stringContaining('requires a leader'),
  });
  expect(award(raft, [0, 7, 8, 9, 10])?.total).toBe(5);
  expect(award({ ...raft, tests: raft.tests.slice(7, 9) }, [0])?.total).toBe(1);
});

it('gives an unchanged starter nothing, whatever it passes', () => {
  expect(award(raft, [0], `// My name\n${raft.starter}`.replaceAll('\n', ' \r\n'))?.total).toBe(0);
  expect(award(raft, [0], `# My name\n\n${raft.pythonStarter}`)?.total).toBe(0);
  expect(award({ ...raft, starter: 'node.peers' }, [0], 'node.all')?.total).toBe(1);
});

it('gives no points without a verdict', () => {
  const stopped = raft.tests.map(({ name }) => leaveUngraded(name, 'Stopped.'));
  expect(buildReport(raft, stopped, '')).not.toHaveProperty('points');
});
