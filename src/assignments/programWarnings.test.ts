/** A report has the program's warnings, and correct solutions have none. */
import { expect, it } from 'vitest';
import { checkJavaScript } from '../programs/javascript/checkJavaScript';
import { withOnStart } from '../programs/testing/runProgram';
import { runAssignment } from './runAssignment';
import { ECHO_SOLUTIONS } from './testing/echoSolutions';
import { CORRECT_SOLUTIONS } from './testing/sampleSolutions';
import type { Assignment } from './types';

it('finds nothing in the source of a correct solution', () => {
  for (const solution of [...CORRECT_SOLUTIONS, ...ECHO_SOLUTIONS])
    expect(checkJavaScript(solution.at(-1) ?? ''), solution[0]).toEqual({
      error: null,
      warnings: [],
    });
});

it('reports a warning that only one test reaches, and does not fail that test', async () => {
  const tests = [7, 3].map((nodes) => ({
    name: `${nodes} nodes`,
    scenario: { nodes },
    steps: [{ expect: 'leader' }] as const,
    seeds: 1,
  }));
  const assignment: Assignment = {
    v: 1,
    title: 'Task',
    description: '',
    starter: '',
    scenario: {},
    properties: ['agreement'],
    faults: [],
    tests,
  };
  const report = await runAssignment(
    assignment,
    withOnStart('state.leader = 1; if (node.id === 7) state.seen = Array(2);'),
  );
  expect(report).toMatchObject({
    passed: true,
    graded: true,
    warnings: [{ kind: 'lostValue', line: 4 }],
  });
  expect(report.tests.map(({ warnings }) => warnings?.length)).toEqual([1, undefined]);
});
