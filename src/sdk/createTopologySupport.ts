/** Expands the `topology` option of a definition into what the engine needs. */
import type { TopologySupport } from '../engine/protocol';
import { buildTopology } from '../lib/buildTopology';
import { layOutGraph } from '../lib/graph-layout/layOutGraph';

export interface TopologyOptions extends Pick<TopologySupport, 'requires' | 'default'> {
  /** The algorithm only lays a ring over the full mesh, so that a node can still send to any other. */
  readonly isLogical?: true;
}

export function createTopologySupport(options: TopologyOptions): TopologySupport {
  const { requires, isLogical } = options;
  if (isLogical) return { requires };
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
