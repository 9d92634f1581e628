/** Tests that properties name only rules that exist, because a wrong ID would match no step. */
import { expect, it } from 'vitest';
import { algorithmRegistry } from '../algorithms/registry';
import { selectAlgorithmVariant } from '../engine/algorithmVariants';
import { loadAlgorithmWithWorkload } from '../scenario/loadWorkload';
import { workloadKinds } from '../workloads/registry';
import { loadProperties } from './registry';

async function listUnknownRules(id: string, workload?: string): Promise<readonly string[]> {
  const algorithm = (await loadAlgorithmWithWorkload(id, workload))!;
  const variants = algorithm.variantNames.map((variant) =>
    selectAlgorithmVariant(algorithm, { variant }),
  );
  const known = [algorithm, ...variants].flatMap(({ rules }) => rules.map((rule) => rule.id));
  return (await loadProperties(algorithm)).flatMap(({ id: property, rules = [] }) =>
    rules.filter((rule) => !known.includes(rule)).map((rule) => `${rule} of ${property}`),
  );
}

it.for(algorithmRegistry.map(({ id }) => id))('declares only rules that %s has', async (id) => {
  expect(await listUnknownRules(id)).toEqual([]);
});

it.for(workloadKinds)('declares only rules that the %s workload has', async (kind) => {
  expect(await listUnknownRules('raft', kind)).toEqual([]);
});

it('prefixes the rules of an embedded protocol', async () => {
  const properties = await loadProperties('etcd');
  expect(properties.find(({ id }) => id === 'raft:R6')?.rules).toEqual(['raft:RV4']);
});
