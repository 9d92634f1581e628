/** Test helpers for algorithms on general graphs: fault-free runs on many random graphs. */
import type { GraphSize } from '../../../engine/protocol';
import { getGraphSize } from '../../../lib/graphs/graphSearch';
import { RandomStream } from '../../../lib/seededRandomStream';
import { runScenarioDocument } from '../../../session/testing/runScenarioDocument';

const KINDS = ['random', 'edges', 'tree', 'edges', 'grid', 'line', 'ring', 'star', 'mesh'] as const;

/** A random tree plus further random edges. Unlike the kind `random`, it can be dense and nonplanar. */
function drawEdges(ids: readonly number[], random: RandomStream): readonly number[][] {
  const n = ids.length;
  return ids.flatMap((id, index) => {
    const parent = index === 0 ? -1 : random.between(0, index - 1);
    const earlier = ids
      .slice(0, index)
      .filter((_, at) => at === parent || random.between(1, n) <= 3);
    return earlier.map((other) => [other, id]);
  });
}

/** Returns the scenario keys of `count` networks of 2 to 14 nodes, with their IDs in random order. */
export function listRandomNetworks(count: number) {
  return Array.from({ length: count }, (_, index) => {
    const random = new RandomStream(`network/${index}`);
    const nodes: number[] = [];
    for (let id = random.between(2, 14); id > 0; id--)
      nodes.splice(random.between(0, nodes.length), 0, id);
    const kind = KINDS[index % KINDS.length];
    const topology = kind === 'edges' ? { edges: drawEdges(nodes, random) } : { kind };
    return { seed: String(index), nodes, topology };
  });
}

export interface ElectionOutcome extends GraphSize {
  /** The leaders that the nodes name, without repetitions. Null stands for an undecided node. */
  readonly leaders: readonly (string | null)[];
  /** When the last node decided. Under textbook timing, this is the number of message delays. */
  readonly decidedMs: number;
  readonly violations: readonly string[];
  readonly countMessages: (...types: string[]) => number;
}

/** Runs a scenario document to its end. */
export async function runElection(document: object): Promise<ElectionOutcome> {
  const session = await runScenarioDocument(document);
  const { trace, facts } = session;
  const { candidates, node, topology } = session.world;
  const sent = Array.from({ length: trace.sends }, (_, index) => trace.sent(index).type);
  return {
    ...getGraphSize(candidates.length, topology),
    leaders: [...new Set(candidates.map((id) => node(id).belief.leader))],
    decidedMs: (facts.findLast(({ fact }) => fact === 'belief')?.us ?? 0) / 1000,
    violations: session
      .findings()
      .flatMap(({ id, verdict }) => (verdict === 'holds' ? [] : [`${id}: ${verdict}`])),
    countMessages: (...types) => sent.filter((type) => types.includes(type)).length,
  };
}
