/** Compare offers the entries of the algorithm menu, with the menu's parameters and names. */
import { assert, expect, it } from 'vitest';
import { loadAlgorithm } from '../../../algorithms/registry';
import { getMenuEntry, getOpeningSetup } from '../../../scenario/library/algorithmCatalog';
import type { Scenario } from '../../../scenario/types';
import { getComparedClusterNames } from './clusterNames';
import type { ComparisonChoice } from './comparisonScenarioBuilder';
import { buildComparisonScenario, listComparableEntries } from './comparisonScenarioBuilder';

const service: Scenario = { v: 2, algorithm: 'chubby', nodes: 5 };

async function build(run: Scenario, choice: ComparisonChoice): Promise<Scenario> {
  const built = buildComparisonScenario(choice, run, (await loadAlgorithm(run.algorithm))!);
  assert(built.ok);
  return built.value;
}

it('compares the two Chubby entries with each other', async () => {
  const voting = await build(service, { of: 'algorithm', id: 'chubby-voting' });
  expect(await build(voting, { of: 'algorithm', id: 'chubby' })).toEqual({
    ...service,
    ...getOpeningSetup(getMenuEntry('chubby')),
  });
  expect(
    listComparableEntries(voting).filter(({ algorithm }) => algorithm === 'chubby'),
  ).toMatchObject([{ id: 'chubby' }]);
  const algorithm = (await loadAlgorithm('chubby'))!;
  const names = getComparedClusterNames(
    [service, voting].map((scenario) => ({ scenario, algorithm })),
  );
  expect(names.map(({ name }) => name)).toEqual(['Chubby lock service', 'Chubby voting']);
});

it('lets Chang-Roberts skip dead nodes beside the menu’s Ring, but not beside Peterson', async () => {
  const ring = await build(service, { of: 'algorithm', id: 'ring' });
  expect(ring.params).toEqual({ variant: 'highest-id' });
  const choice = { of: 'variant', id: 'chang-roberts' } as const;
  expect((await build(ring, choice)).params).toMatchObject({ ackWaitMs: 50 });
  const peterson = { ...ring, params: { variant: 'peterson' } };
  expect((await build(peterson, choice)).params).toEqual({ variant: 'chang-roberts' });
});

it('opens an entry as the menu does, and a variant without a choice that it lacks', async () => {
  const paxos = await build(service, { of: 'algorithm', id: 'paxos' });
  expect(paxos.params).toEqual({ proposers: 'one' });
  expect((await build(paxos, { of: 'variant', id: 'multi' })).params).toEqual({ variant: 'multi' });
});

it('gives a compared exercise none of the menu’s opening parameters', async () => {
  const exercise: Scenario = { v: 2, algorithm: 'raft', nodes: 4, timing: 'textbook' };
  const choice = { of: 'algorithm', id: 'bully' } as const;
  expect(await build(service, choice)).toHaveProperty('params.staggerPings');
  expect(await build(exercise, choice)).not.toHaveProperty('params.staggerPings');
});
