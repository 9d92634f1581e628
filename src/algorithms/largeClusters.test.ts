/**
 * Every algorithm elects a leader in a fault-free run of the largest cluster, within the run limits.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { applyAlgorithmVariant } from '../engine/algorithmVariants';
import { Kernel } from '../engine/kernel';
import { getNonCandidateIds } from '../engine/nodes/nonCandidateNodeSpecs';
import type { Algorithm } from '../engine/protocol';
import { RandomStream } from '../lib/seededRandomStream';
import { listSeeds } from '../lib/testing/testDepth';
import { buildRunSpec } from '../scenario/buildRunSpec';
import { MAX_NODES } from '../scenario/limits';
import { TOPOLOGY_KINDS } from '../scenario/schema/topologySchema';
import { validateScenario } from '../scenario/validation/validateScenario';
import { algorithmRegistry, loadAlgorithm } from './registry';

const algorithms = await Promise.all(algorithmRegistry.map(({ id }) => loadAlgorithm(id)));
const variants = algorithms.flatMap((algorithm) => {
  if (algorithm === null) return [];
  const names = algorithm.variantNames.length > 0 ? algorithm.variantNames : [undefined];
  return names.map((variant) => ({ name: `${algorithm.id} ${variant ?? ''}`, algorithm, variant }));
});

/** Returns the IDs in ascending, descending and random orders. */
function listOrders(count: number): readonly (readonly number[])[] {
  const ids = Array.from({ length: count }, (_, at) => at + 1);
  const shuffled = listSeeds(1, 10).map((seed) => {
    const random = new RandomStream(String(seed));
    const keys = ids.map((id) => [random.draw(), id] as const);
    return keys.sort(([a], [b]) => a - b).map(([, id]) => id);
  });
  return [ids, ids.toReversed(), ...shuffled];
}

function listTopologies({ topology }: Algorithm): readonly object[] {
  if (topology === undefined || topology.requires === 'ring') return [{}];
  const kinds = topology.requires === 'tree' ? ['line', 'star', 'tree'] : TOPOLOGY_KINDS;
  return kinds.map((kind) => ({ topology: { kind } }));
}

describe.each(variants)('$name', ({ algorithm, variant }) => {
  const selected = applyAlgorithmVariant(algorithm, variant);
  const defaults = Object.fromEntries(selected.params.map((spec) => [spec.name, spec.default]));
  const params = {
    ...(variant && { variant }),
    ...('initiators' in defaults && { initiators: 'all' }),
  };
  const orders = listOrders(MAX_NODES - getNonCandidateIds(selected, defaults).length);

  // A service's servers hold an election of their own first, which takes seconds.
  const untilMs = selected.otherNodes === undefined ? 3000 : 15_000;

  function expectLeader(keys: object): void {
    for (const topology of listTopologies(selected)) {
      for (const nodes of orders) {
        const document = {
          v: 2,
          algorithm: algorithm.id,
          nodes,
          params,
          untilMs,
          ...topology,
          ...keys,
        };
        const checked = validateScenario(document, algorithm, 'file');
        if (!checked.ok) throw new Error(JSON.stringify(checked.problems));
        const kernel = new Kernel(buildRunSpec(checked.value, algorithm));
        while (kernel.step());
        const label = JSON.stringify(document);
        expect('timing' in keys ? ['quiet'] : ['quiet', 'until'], label).toContain(
          kernel.ended?.reason,
        );
        expect(kernel.view.leaderships, label).toHaveLength(1);
      }
    }
  }

  const options = { tags: ['full'] };
  it('elects a leader with random delays', options, () => expectLeader({}));
  it('elects a leader with equal delays', options, () =>
    expectLeader({ network: { delayMs: 10 } }),
  );
  if (selected.textbookTiming === undefined) return;

  it('elects a leader under textbook timing', options, () => {
    // If all of Raft's servers start at once, each votes for itself.
    const node = algorithm.id === 'raft' ? '1' : orders[0]!.map(String);
    const waits = ['bully', 'paxos', 'raft'].includes(algorithm.id);
    expectLeader({
      timing: 'textbook',
      ...(waits && { commands: [{ atMs: 0, do: 'timeout', node }] }),
    });
  });
});
