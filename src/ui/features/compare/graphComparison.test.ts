/** Compared clusters run on the same graph, and get the same faults in it. */
import { expect, it } from 'vitest';
import { loadAlgorithm } from '../../../algorithms/registry';
import { loadProperties } from '../../../properties/registry';
import type { Scenario } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';
import { applySameFaultsToComparedRuns } from './applySameFaults';
import { buildComparisonScenario } from './comparisonScenarioBuilder';

async function compareEchoWith(id: string, settings: Partial<Scenario>) {
  const [echo, algorithm] = [(await loadAlgorithm('echo'))!, (await loadAlgorithm(id))!];
  await Promise.all([loadProperties('echo'), loadProperties(id)]);
  const scenario: Scenario = { v: 2, algorithm: 'echo', nodes: 6, seed: '4', ...settings };
  const built = buildComparisonScenario({ of: 'algorithm', id }, scenario, echo);
  if (!built.ok) throw new Error('The comparison cannot be built');
  const compared = applySameFaultsToComparedRuns(createSession(scenario, echo), echo, [
    { algorithm, scenario: built.value },
  ]);
  if (!compared.ok) throw new Error(JSON.stringify(compared.problems));
  compared.value.together.seekUs(2_000_000);
  return compared.value.together.runs;
}

it('uses the same random graph for both algorithms', async () => {
  const [echo, floodmax] = await compareEchoWith('floodmax', {});
  expect(echo?.world.topology?.kind).toBe('random');
  expect(floodmax?.world.topology?.edges).toEqual(echo?.world.topology?.edges);
  expect([echo, floodmax].map((run) => run?.leadershipPeriods.at(-1)?.leader)).toEqual([
    'n6',
    'n6',
  ]);
});

it('cuts the same edge in both graphs', async () => {
  const runs = await compareEchoWith('floodmax', {
    topology: { kind: 'line' },
    commands: [{ atMs: 1000, do: 'cut', from: 'n2', to: 'n3' }],
  });
  expect(runs.map(({ world }) => [world.topology?.kind, world.linked('n2', 'n3')])).toEqual([
    ['line', false],
    ['line', false],
  ]);
});

it('runs an algorithm that needs a full mesh on a mesh', async () => {
  const runs = await compareEchoWith('bully', { topology: { kind: 'grid' } });
  expect(runs.map(({ world }) => world.topology?.kind)).toEqual(['grid', undefined]);
  expect(runs.map(({ leadershipPeriods }) => leadershipPeriods.at(-1)?.leader)).toEqual([
    'n6',
    'n6',
  ]);
});
