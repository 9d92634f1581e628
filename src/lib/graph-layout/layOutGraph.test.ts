/**
 * The quality of graph layouts, over every kind of topology and several stage sizes.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { buildTopology } from '../graphs/buildTopology';
import type { Pair } from '../graphs/randomPlanarGraph';
import type { Edge, Topology, TopologySpec } from '../graphs/topologyTypes';
import { layOutGraph } from './layOutGraph';
import { countCrossings, measureGaps } from './planeGeometry';

const LAPTOP = [960, 440] as const;
const PHONE = [390, 420] as const;
const PAD = 40;
/** The stage never draws a smaller node. */
const MIN_NODE_RADIUS = 9;

function build(spec: TopologySpec, count: number, seed = '1'): Topology {
  const ids = Array.from({ length: count }, (_, index) => String(index));
  return buildTopology(spec, ids, seed) as Topology;
}

/** Checks that all nodes are inside, apart and clear of other edges. Returns the crossings. */
function checkLayout(topology: Topology, [width, height]: readonly [number, number]): number {
  const { positions } = layOutGraph(topology, width, height, PAD, PAD);
  const edges = topology.edges.map(([a, b]): Pair => [Number(a), Number(b)]);
  const { toNode, toEdge } = measureGaps(positions, edges);
  const name = `${topology.kind} of ${positions.length} at ${width}`;
  expect(toNode, name).toBeGreaterThan(2 * MIN_NODE_RADIUS + 2);
  expect(toEdge, name).toBeGreaterThan(MIN_NODE_RADIUS + 2);
  for (const { x, y } of positions)
    expect(Math.min(x, y, width - x, height - y), name).toBeGreaterThan(PAD - 0.01);
  return countCrossings(positions, edges);
}

describe('the measurements', () => {
  it('find a crossing, and a node on an edge', () => {
    const points = [
      { x: 0, y: 0 },
      { x: 10, y: 0 },
      { x: 5, y: -4 },
      { x: 5, y: 1 },
    ];
    const edges: Pair[] = [
      [0, 1],
      [2, 3],
    ];
    expect(countCrossings(points, edges)).toBe(1);
    expect(measureGaps(points, edges)).toEqual({ toNode: 5, toEdge: 1 });
  });
});

describe('a layout', () => {
  const parse = (text: string): Edge[] => text.split(' ').map(([a = '', b = '']) => [a, b]);

  it.each([
    ['a cube', '01 12 23 30 45 56 67 74 04 15 26 37'],
    ['a prism', '01 12 20 34 45 53 03 14 25'],
    ['K(2,3)', '02 03 04 12 13 14'],
    ['K4 with a tail', '01 02 03 12 13 23 34'],
  ])('of %s has no crossings', (_, text) => {
    const edges = parse(text);
    for (const size of [LAPTOP, PHONE])
      expect(checkLayout(build({ edges }, new Set(edges.flat()).size), size)).toBe(0);
  });

  it.each(['line', 'ring', 'star', 'grid'] as const)('of a %s has no crossings', (kind) => {
    for (const count of [1, 2, 3, 4, 5, 8, 13, 25, 37, 50]) {
      for (const size of [LAPTOP, PHONE]) expect(checkLayout(build({ kind }, count), size)).toBe(0);
    }
  });

  it.each(['tree', 'random'] as const)('of a generated %s has no crossings', (kind) => {
    for (const count of [3, 4, 5, 6, 7, 8, 9, 10, 12, 16, 25, 50]) {
      const topology = build({ kind }, count, `seed ${count}`);
      for (const size of [LAPTOP, PHONE]) expect(checkLayout(topology, size), `${count}`).toBe(0);
    }
  });

  it('of a planar edge list has few crossings', () => {
    for (const count of [4, 5, 6, 7, 8, 9, 10, 12, 16, 25, 50]) {
      const { edges } = build({ kind: 'random' }, count, `seed ${count}`);
      const crossings = checkLayout(build({ edges }, count), count % 2 === 0 ? LAPTOP : PHONE);
      expect(crossings, `${count}`).toBeLessThanOrEqual(Math.floor(count / 12));
    }
  });

  it('keeps edges away from nodes in graphs that are not planar', () => {
    const petersen = parse('01 12 23 34 40 05 16 27 38 49 57 79 96 68 85');
    const bipartite = parse('03 04 05 13 14 15 23 24 25');
    const complete = parse('01 02 03 04 12 13 14 23 24 34');
    for (const edges of [petersen, bipartite, complete])
      expect(checkLayout(build({ edges }, new Set(edges.flat()).size), PHONE)).toBeLessThan(6);
  });

  it('is the same whatever was laid out before', () => {
    const spec = { edges: build({ kind: 'random' }, 9).edges };
    const used = build(spec, 9);
    layOutGraph(used, ...PHONE, PAD, PAD);
    layOutGraph(used, 900, 450, PAD, PAD);
    expect(layOutGraph(used, ...LAPTOP, PAD, PAD)).toEqual(
      layOutGraph(build(spec, 9), ...LAPTOP, PAD, PAD),
    );
  });
});
