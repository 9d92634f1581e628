/** A ring's answer also gives those of the other algorithms that books call "ring". */
import { expect, it } from 'vitest';
import { runScenarioDocument } from '../testing/runScenarioDocument';
import { computeExerciseAnswer } from './exerciseAnswer';
import { describeNamesakeAnswers, listNamesakeAnswers } from './namesakes';

type Outcome = Parameters<typeof describeNamesakeAnswers>[1];

const run = (params: object, more: object = {}) =>
  runScenarioDocument({
    algorithm: 'ring',
    nodes: [4, 1, 2, 6, 9],
    timing: 'textbook',
    params,
    initial: { leader: 9, down: [9] },
    commands: [{ atMs: 0, do: 'timeout', node: 1 }],
    ...more,
  });

it('gives each of the three the answers of the other two', async () => {
  const runs = await Promise.all([
    run({ variant: 'chang-roberts', ackWaitMs: 3 }),
    run({ variant: 'list' }),
    run({ variant: 'highest-id' }),
  ]);
  const own = runs.map((one) => {
    const { winner, total, duration } = computeExerciseAnswer(one)!;
    return { variant: one.scenario.params!['variant'], winner, total, duration };
  });
  expect(own.map(({ total }) => total)).toEqual([12, 10, 10]);
  for (const [at, { scenario, algorithm }] of runs.entries())
    expect(listNamesakeAnswers(scenario, algorithm)).toMatchObject(own.toSpliced(at, 1));
});

it('says how another one ends, unless it elects the same node', async () => {
  const { scenario } = await run({ variant: 'list' });
  const none = { winner: null, result: { kind: 'leaderDown', leader: '9' } } as const;
  const six = { winner: '6', result: { kind: 'leader', leader: '6' } } as const;
  const two = { winner: '6', result: { kind: 'splitBrain', leaders: ['2', '6'] } } as const;
  const describe = (own: Outcome, other: Outcome) =>
    describeNamesakeAnswers(scenario, own, [
      { variant: 'list', name: 'List', total: 1, duration: 2, ...other },
    ]).split('List takes 1 message in 2 message delays')[1];
  expect(describe(six, six)).toBe('.');
  expect(describe(six, none)).toBe(', and has no winner.');
  expect(describe(none, none)).toBe(', and has no winner.');
  expect(describe(two, six)).toBe(', and elects 6.');
  expect(describe(six, two)).toBe(', and ends with two leaders.');
});

it('is silent for other variants', async () => {
  const { scenario, algorithm } = await run({ variant: 'passive', ackWaitMs: 3 });
  expect(listNamesakeAnswers(scenario, algorithm)).toEqual([]);
});
