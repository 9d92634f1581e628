/** Multi-Paxos decides each slot on its own, so its initial logs need not look like Raft's. */
import { expect, it } from 'vitest';
import {
  EMPTY_EXERCISE,
  buildExerciseScenario,
  readExerciseValues,
} from '../../../../scenario/exercise/exerciseScenario';
import { loadScenarioDocument } from '../../../../scenario/loadScenario';
import { describeServerLogs } from '../../../../session/exercises/describeLogAnswer';
import { computeExerciseAnswer } from '../../../../session/exercises/exerciseAnswer';
import { readLogGrid } from '../../../../session/logs/logGrid';
import { runScenarioDocument } from '../../../../session/testing/runScenarioDocument';
import { algorithm } from '../../index';

const logs = { X: [4, 2, null, 2], Y: [0, 4, 0, 0, 0], Z: [1, 2] };
const setup = { v: 2, nodes: ['X', 'Y', 'Z'], timing: 'textbook' };
const multi = { ...setup, algorithm: 'paxos', params: { variant: 'multi' } };

it('runs with falling ballots and empty slots, and fills the gaps above the highest ballot', async () => {
  const commands = [{ atMs: 0, do: 'timeout', node: 'Y' }];
  const run = await runScenarioDocument({ ...multi, initial: { logs, down: ['Z'] }, commands });
  const read = () =>
    readLogGrid(run)!.rows.map(({ lastIndex, getEntry }) =>
      Array.from({ length: lastIndex }, (_, at) => getEntry(at + 1)?.term ?? '-').join(' '),
    );
  expect(read()).toEqual(['5 5 5 5', '5 5 5 5', '1 2']);
  expect(run.findings().filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
  run.seekUs(0);
  expect(read()).toEqual(['4 2 - 2', '- 4', '1 2']);
});

it('answers with the commits and the final logs if the leader is alive', async () => {
  const run = await runScenarioDocument({ ...multi, initial: { logs, leader: 'Z' } });
  const answer = computeExerciseAnswer(run)!;
  expect(answer).toMatchObject({ total: 0, isOnlyAboutLog: true });
  expect(describeServerLogs(run, answer)).toEqual([
    ['X', 'Commits up to index 4 at time 3. Final log: 6 6 6 6.'],
    ['Y', 'Commits up to index 4 at time 3. Final log: 6 6 6 6.'],
    ['Z', 'Commits up to index 4 at time 2. Final log: 6 6 6 6.'],
  ]);
});

it('lists the convention on crashed nodes only if there is an election to count', async () => {
  const listConventions = async (leader?: string) => {
    const commands = leader ? [] : [{ atMs: 0, do: 'timeout', node: 'Z' }];
    const initial = { logs, down: ['X'], ...(leader && { leader }) };
    const run = await runScenarioDocument({ ...multi, initial, commands });
    return computeExerciseAnswer(run)!.conventions.map(({ id }) => id);
  };
  expect(await listConventions()).toContain('toCrashedNodes');
  expect(await listConventions('Z')).not.toContain('toCrashedNodes');
});

it('needs a promise as high as any slot, not only the last', async () => {
  const loaded = await loadScenarioDocument(
    { ...multi, initial: { logs, terms: { X: 2 } } },
    'file',
  );
  expect(loaded).toMatchObject({
    problems: [{ path: 'initial.terms.X', hint: 'Use 4 or higher.' }],
  });
});

it('still refuses such logs for Raft', async () => {
  expect(
    await loadScenarioDocument({ ...setup, algorithm: 'raft', initial: { logs } }, 'file'),
  ).toMatchObject({
    problems: [{ problem: 'Terms in a log cannot decrease.' }, { problem: 'Index 1 is empty.' }],
  });
});

it('keeps empty slots in the exercise form', () => {
  const values = { ...EMPTY_EXERCISE, algorithm: 'paxos', variant: 'multi', ids: 'X Y Z' };
  const built = buildExerciseScenario(
    { ...values, starters: 'Y', logs: { X: '3 _ 1' } },
    algorithm,
  );
  if (!built.ok) throw new Error(JSON.stringify(built.problems));
  expect(built.scenario.initial).toEqual({ logs: { X: [3, 0, 1] } });
  expect(readExerciseValues(built.scenario, algorithm)?.logs).toEqual({ X: '3 - 1' });
});
