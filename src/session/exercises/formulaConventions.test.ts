/** Tests that counts and formulas say what they include. */
import { expect, it } from 'vitest';
import { groupBy } from '../../lib/collections/groupBy';
import {
  findExerciseDefinition,
  listExerciseAlgorithms,
} from '../../scenario/exercise/definitions';
import type { ConventionValues } from '../../scenario/types';
import { runScenarioDocument } from '../testing/runScenarioDocument';
import { formatElectionCost, formatMessageSum } from './describeAnswer';
import { computeExerciseAnswer } from './exerciseAnswer';

it('never gives two formulas for one stated situation, whatever the conventions', () => {
  const formulas = listExerciseAlgorithms().flatMap(({ id, variants }) =>
    (variants.length > 0 ? variants : [null]).flatMap((variant) => {
      const { conventions = [], getFormulas } = findExerciseDefinition(id, variant) ?? {};
      return conventions
        .reduce<readonly ConventionValues[]>(
          (all, { id: key, options }) =>
            all.flatMap((one) => options.map(({ value }) => ({ ...one, [key]: value }))),
          [{}],
        )
        .flatMap((values) => getFormulas?.(values) ?? [])
        .map((one) => ({ ...one, situation: [id, variant, one.case, one.when, one.types].join() }));
    }),
  );
  expect(formulas.length).toBeGreaterThan(100);
  for (const [situation, same] of groupBy(formulas, (one) => one.situation))
    expect.soft(new Set(same.map(({ text }) => text)).size, situation).toBe(1);
});

it.each([
  ['announce', true, '20 messages (7 without pings)', '7 LEADER, and 7 PING + 6 ALIVE', [20, 7]],
  ['announce', false, '18 messages (6 without pings)', '6 LEADER, and 6 PING + 6 ALIVE', [18, 6]],
  ['majority', true, '33 messages (20 without pings)', '7 COMMIT, and 7 PING + 6 ALIVE', [33, 20]],
  ['majority', false, '30 messages (18 without pings)', '6 COMMIT, and 6 PING + 6 ALIVE', [30, 18]],
])(
  'counts the pings of Successor watch apart (%s, to crashed nodes: %s)',
  async (variant, toCrashedNodes, cost, sum, values) => {
    const run = await runScenarioDocument({
      algorithm: 'successor-watch',
      nodes: 8,
      timing: 'textbook',
      params: { variant },
      counting: { toCrashedNodes },
      initial: { leader: 'n8', down: ['n8'] },
    });
    const answer = computeExerciseAnswer(run)!;
    expect(formatElectionCost(run.scenario, answer)).toContain(cost);
    expect(formatMessageSum(answer).replaceAll('\u00A0', ' ')).toContain(sum);
    expect(answer.formulas.map(({ value }) => value)).toEqual(values);
  },
);
