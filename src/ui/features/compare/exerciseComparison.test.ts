/** A compared exercise shows the answer that it has alone, under a readable name. */
import type { TFunction } from 'i18next';
import { expect, it } from 'vitest';
import { loadAlgorithm } from '../../../algorithms/registry';
import { runCli } from '../../../cli/testing/runCli';
import { findTimeWhenAllClustersHaveLeader } from '../../../experiments/clusterComparison';
import { loadProperties } from '../../../properties/registry';
import type { ExerciseValues } from '../../../scenario/exercise/exerciseScenario';
import { EMPTY_EXERCISE, buildExerciseScenario } from '../../../scenario/exercise/exerciseScenario';
import type { Scenario } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';
import { computeExerciseAnswer } from '../../../session/exercises/exerciseAnswer';
import { runToEnd } from '../../../session/runToEnd';
import { applySameFaultsToComparedRuns } from './applySameFaults';
import { getComparedClusterNames } from './clusterNames';
import { listAnswers } from './comparisonTotals';
import type { ComparisonChoice } from './comparisonScenarioBuilder';
import {
  buildComparisonScenario,
  canCompareWith,
  createParamChoice,
  getDefaultComparisonChoice,
} from './comparisonScenarioBuilder';
import { seekToAllAnswers } from './comparisonStepControls';
import { listExerciseDifferences } from '../../../session/exercises/exerciseDifferences';
import { TIME_FORMATTERS } from '../../../i18n/timeFormatter';

const RING: Scenario = {
  v: 2,
  algorithm: 'ring',
  timing: 'textbook',
  nodes: [8, 7, 6, 5, 4, 3, 2, 1].map((id) => ({ id: String(id) })),
  params: { initiators: 'all' },
};

async function load(scenario: Scenario) {
  await loadProperties(scenario.algorithm);
  return { scenario, algorithm: (await loadAlgorithm(scenario.algorithm))! };
}

async function compare(scenario: Scenario, ...choices: readonly ComparisonChoice[]) {
  const { algorithm } = await load(scenario);
  const others = choices.map((choice) => {
    const built = buildComparisonScenario(choice, scenario, algorithm);
    if (!built.ok) throw new Error(JSON.stringify(built.problems));
    return load(built.value);
  });
  const run = createSession(scenario, algorithm);
  const compared = applySameFaultsToComparedRuns(run, algorithm, await Promise.all(others));
  if (!compared.ok) throw new Error(JSON.stringify(compared.problems));
  return compared.value.together;
}

it('compares three ring algorithms by their messages and rounds', async () => {
  const together = await compare(
    RING,
    { of: 'variant', id: 'hirschberg-sinclair' },
    { of: 'algorithm', id: 'franklin' },
  );
  const { runs } = together;
  // A share link or a lesson computes the start of the comparison again.
  const ledUs = findTimeWhenAllClustersHaveLeader(
    runs.map(({ scenario }) => scenario),
    runs.map(({ algorithm }) => algorithm),
  );
  expect(ledUs).toBe(0);
  together.seekUs(999);
  const t = ((key: string) => key) as TFunction;
  const readTable = () =>
    listAnswers(t, runs, TIME_FORMATTERS.ms).map(({ cells }) =>
      cells.map(({ text }) => Number(text)),
    );
  expect(readTable()[0]).toEqual([8, 16, 16]);
  seekToAllAnswers(together);
  expect(together.playhead.us).toBe(30_000);
  expect(readTable()).toEqual([
    [44, 72, 40],
    [16, 30, 17],
  ]);
  expect(getComparedClusterNames(runs).map(({ name }) => name)).toEqual([
    'Ring: Chang-Roberts',
    'Ring: Hirschberg-Sinclair (bidirectional)',
    'Franklin',
  ]);
});

async function buildWithForm(values: Partial<ExerciseValues> & { algorithm: string }) {
  const algorithm = (await loadAlgorithm(values.algorithm))!;
  const built = buildExerciseScenario(
    { ...EMPTY_EXERCISE, ids: '3 5 1 4 2', ...values },
    algorithm,
  );
  if (!built.ok) throw new Error(JSON.stringify(built.problems));
  return load(built.scenario);
}

const RINGS: Record<string, { algorithm: string; variant: string }> = {
  ring: { algorithm: 'ring', variant: 'highest-id' },
  'chang-roberts': { algorithm: 'ring', variant: 'chang-roberts' },
};

it.each<[string, string, Partial<ExerciseValues>]>([
  ['ring', 'franklin', { starters: '1' }],
  ['raft', 'franklin', { starters: '1, 4' }],
  ['bully', 'ring', { leader: '5', down: '5', starters: '1' }],
  ['bully', 'chang-roberts', { leader: '5', down: '5', starters: '1' }],
  ['floodmax', 'wireless', { topology: 'line', starters: 'all' }],
  ['zookeeper-fle', 'bully', { starters: 'all' }],
  ['ring', 'passive', { starters: '3, 4', conventions: { winner: 'min' } }],
])('gives %s and %s the same exercise, %j', async (first, other, values) => {
  const isVariant = other === 'passive';
  const { scenario } = await buildWithForm({ ...values, algorithm: first });
  const together = await compare(scenario, { of: isVariant ? 'variant' : 'algorithm', id: other });
  together.seekUs(100_000);
  const alone = await buildWithForm({
    ...values,
    ...(isVariant ? { algorithm: first, variant: other } : (RINGS[other] ?? { algorithm: other })),
  });
  const answer = computeExerciseAnswer(runToEnd(alone.scenario, alone.algorithm))!;
  expect(answer.winner).not.toBeNull();
  expect(computeExerciseAnswer(together.runs[1]!)?.elections).toEqual(answer.elections);
});

const CRASHED_LEADER = { leader: '5', down: '5', starters: '1' };

it.each<[string, string, Partial<ExerciseValues>, readonly string[]]>([
  ['ring', 'echo', { starters: '1' }, []],
  ['ring', 'floodmax', { starters: 'all' }, []],
  ['ring', 'floodmax', { starters: '1' }, ['allStart']],
  ['ring', 'tree', { starters: '1' }, ['graph']],
  ['ring', 'bully', { starters: '1' }, ['mesh']],
  ['bully', 'wireless', { starters: '1' }, []],
  ['bully', 'paxos', CRASHED_LEADER, []],
  ['bully', 'franklin', CRASHED_LEADER, ['ring', 'up']],
  ['bully', 'zookeeper-fle', CRASHED_LEADER, ['allStart']],
  ['raft', 'paxos', { ...CRASHED_LEADER, logs: { 1: '1 1', 5: '1 1' } }, ['state']],
])('says how %s and %s differ on %j', async (algorithm, id, values, keys) => {
  const { scenario } = await buildWithForm({ ...values, algorithm });
  const together = await compare(scenario, { of: 'algorithm', id });
  seekToAllAnswers(together);
  const { first, runs } = together;
  expect(listExerciseDifferences(first, runs[1]!).map(({ key }) => key)).toEqual(keys);
  expect(computeExerciseAnswer(runs[1]!)?.total).toBeGreaterThan(0);
});

it('offers only algorithms and variants that can solve an exercise', () => {
  const { timing: _, ...run } = RING;
  expect([RING, run].map((one) => canCompareWith(one, 'etcd', null))).toEqual([false, true]);
  expect(['multi', 'lease'].map((id) => canCompareWith(RING, 'paxos', id))).toEqual([true, false]);
  expect(getDefaultComparisonChoice({ ...RING, algorithm: 'bully' }, ['raft']).id).toBe('ring');
});

it('prints the answers in the CLI, where each exercise keeps its own initiators', async () => {
  const sources = ['bully/tanenbaum', 'ring/tanenbaum', 'ring/coulouris'];
  const { stdout, stderr } = await runCli([
    'compare',
    ...sources,
    '--runs',
    '2',
    '--vary',
    '--jobs',
    '1',
    '--format',
    'text',
  ]);
  expect(stdout.split('\n').map((line) => line.split(/ {2,}/))).toEqual([
    ['', ...sources],
    ['Winner', '6', '6', '28'],
    ['Messages', '15', '32', '19'],
    ['Time (message delays)', '4', '20', '19'],
    [''],
  ]);
  expect(stderr).toBe('');
});

it("replaces the nodes' own values of a compared parameter, and names the values that apply", async () => {
  const nodes = [{ id: 'a', params: { electionTimeoutMs: 4 } }, { id: 'b' }, { id: 'c' }];
  const first = await load({ v: 2, algorithm: 'raft', timing: 'textbook', nodes });
  const { scenario, algorithm } = first;
  const spec = algorithm.params.find(({ name }) => name === 'electionTimeoutMs')!;
  const built = buildComparisonScenario(
    createParamChoice(algorithm, scenario, spec),
    scenario,
    algorithm,
  );
  if (!built.ok) throw new Error(JSON.stringify(built.problems));
  const compared = applySameFaultsToComparedRuns(createSession(scenario, algorithm), algorithm, [
    await load(built.value),
  ]);
  if (!compared.ok) throw new Error(JSON.stringify(compared.problems));
  expect(getComparedClusterNames(compared.value.together.runs).map(({ name }) => name)).toEqual([
    'Raft, Election timeout: per node',
    'Raft, Election timeout: 300–600 message delays',
  ]);
});
