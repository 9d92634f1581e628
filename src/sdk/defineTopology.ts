/** Declares the graphs on which an algorithm runs. It is a separate call, so that other algorithms do not load the graph code. */
import type { TopologySupport } from '../engine/protocol';
import { buildTopology } from '../lib/graphs/buildTopology';
import { layOutGraph } from '../lib/graph-layout/layOutGraph';

export type GraphSupport = TopologySupport & Required<Pick<TopologySupport, 'build' | 'layOut'>>;

/** A ring that is only laid over the full mesh, so that a node can still send to any other. */
export interface LogicalRing {
  readonly requires: 'ring';
  readonly isLogical: true;
}

export function defineTopology(
  options: Pick<TopologySupport, 'requires' | 'default'>,
): GraphSupport {
  const { requires } = options;
  // An algorithm that needs a tree or a ring cannot fall back on the full mesh.
  const fallback = options.default ?? (requires === 'any' ? undefined : { kind: requires });
  return {
    requires,
    ...(fallback && { default: fallback }),
    // A ring follows the node order, even if the seed has shuffled the nodes of an edge list.
    build: (spec, ids, seed) =>
      buildTopology(requires === 'ring' ? { kind: 'ring' } : spec, ids, seed),
    layOut: layOutGraph,
  };
}
