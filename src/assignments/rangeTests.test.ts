/** Tests the runs at the ends of the ranges, and that the built-in tasks state the ranges that their tests use. */
import { expect, it } from 'vitest';
import { PROGRAM_EXAMPLES } from '../programs/examples';
import { ASSIGNMENT_IDS, findAssignment } from './assignmentCatalog';
import { runAssignmentTest } from './runAssignment';
import { edit } from './testing/editProgram';
import { listScripts } from './testSteps';
import type { Assignment, OtherRun, TestResult } from './types';

const RING = PROGRAM_EXAMPLES['chang-roberts'];
const ELECT = [{ expect: 'leader' }] as const;
const LARGE_IDS = { nodes: [1, 90_000, 2].map((priority) => ({ id: String(priority), priority })) };

function runOnce(id: string, run: OtherRun, program: string): Promise<TestResult> {
  const tests = [{ name: 'Test', seeds: 1, steps: ELECT, otherRuns: [run] }];
  const assignment = { ...(findAssignment(id) as Assignment), tests };
  return runAssignmentTest({ assignment, program, test: 0 });
}

it.each(ASSIGNMENT_IDS)('%s is tested at the ends of its ranges of nodes and IDs', (id) => {
  const { description, scenario, tests } = findAssignment(id) as Assignment;
  const clusters = tests.flatMap(listScripts).map(({ cluster }) => {
    const nodes = (cluster.nodes ?? scenario.nodes) as number | readonly number[];
    return typeof nodes === 'number' ? Array.from({ length: nodes }, (_, at) => at + 1) : nodes;
  });
  const formatRange = (all: readonly number[]): string =>
    `${Math.min(...all)} to ${Math.max(...all)}`;
  const text = description.replaceAll(/(?<=\d),(?=\d)/g, '');
  expect(text).toContain(` ${formatRange(clusters.map(({ length }) => length))} nodes`);
  expect(text).toMatch(new RegExp(`integers from ${formatRange(clusters.flat())}\\b`));
});

it.each([
  ['tooLarge', 'state.seen = new Array(node.id).fill(false);'],
  ['stepLimit', 'for (let id = 0; id < node.id; id++) for (let i = 0; i < 100; i++);'],
])('a program that reaches %s with large IDs fails only an ordinary run', async (kind, code) => {
  const program = edit(RING, ["state.role = 'candidate';", code]);
  const run = { scenario: LARGE_IDS, steps: ELECT };
  expect(await runOnce('ring', { ...run, stress: true }, program)).toMatchObject({
    passed: true,
    notes: [expect.stringContaining('was left out')],
  });
  expect(await runOnce('ring', run, program)).toMatchObject({ programError: { kind } });
});

it('any other error fails a stress run', async () => {
  const program = edit(RING, [
    "state.role = 'candidate';",
    "if (node.id > 999) throw 'too large';",
  ]);
  const run = { scenario: LARGE_IDS, steps: ELECT, stress: true };
  expect(await runOnce('ring', run, program)).toMatchObject({
    programError: { kind: 'exception' },
  });
});

it('a repeat performs its steps that many times, but ends once an awaited event is missed', async () => {
  const listActions = async (when: 'leads' | 'entersTerm'): Promise<unknown> => {
    const round = [
      { do: 'crash', node: 'n5' },
      { do: 'restart', node: 'n5' },
      { do: 'wait', until: { when, node: 'n5' }, forMs: 500 },
    ] as const;
    const steps = [
      ...ELECT,
      { do: 'repeat', times: 3, steps: round },
      { expect: 'leader', node: 'n1' },
    ] as const;
    const result = await runOnce('bully', { steps }, PROGRAM_EXAMPLES.bully);
    return !result.passed && result.scenario?.commands?.map((command) => command.do).join();
  };
  expect(await listActions('leads')).toBe('crash,restart,crash,restart,crash,restart');
  expect(await listActions('entersTerm')).toBe('crash,restart');
});
