/** Types for the graph that connects the nodes: as a scenario describes it, and once it is built. */

/** An undirected edge between two node IDs. */
export type Edge = readonly [string, string];

/** `tree` and `random` are drawn from the seed. `mesh` links every pair of nodes. */
export type TopologyKind = 'line' | 'ring' | 'star' | 'tree' | 'grid' | 'random' | 'mesh';

/** The value of a scenario's `topology` key. */
export type TopologySpec = { readonly kind: TopologyKind } | { readonly edges: readonly Edge[] };

/** The n, m and D of complexity formulas. */
export interface GraphSize {
  readonly nodes: number;
  readonly edges: number;
  /** The number of hops between the two nodes that are farthest apart. */
  readonly diameter: number;
}

/** A connected graph. Wherever a topology is null, the nodes form a full mesh. */
export interface Topology {
  /** A line, ring or grid follows the node order. The first node is the center of a star. */
  readonly kind: Exclude<TopologyKind, 'mesh'> | 'edges';
  /** Each edge once. The edges, and the two ends of each, are in node order. */
  readonly edges: readonly Edge[];
  /** Each node's neighbors. Keys and values are in node order. */
  readonly neighbors: ReadonlyMap<string, readonly string[]>;
  readonly diameter: number;
  /** The width of a grid, which is filled row by row. */
  readonly columns?: number;
  /** For `tree` and `random`: a position in the unit square for each node, such that no edges cross. */
  readonly positions?: ReadonlyMap<string, readonly [x: number, y: number]>;
}

/** A drawing of a topology, in px. */
export interface GraphLayout {
  /** In node order. `out` is the unit vector that points away from the node's edges. */
  readonly positions: readonly {
    readonly id: string;
    readonly x: number;
    readonly y: number;
    readonly out: { readonly x: number; readonly y: number };
  }[];
  /** Disks of this diameter around the nodes touch neither each other nor another node's edge. */
  readonly spacing: number;
}

/** Lays out a graph with `padX` and `padY` px between the node centers and the border. */
export type GraphLayoutFunction = (
  topology: Topology,
  width: number,
  height: number,
  padX: number,
  padY: number,
) => GraphLayout;
