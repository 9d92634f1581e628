/** Tests the generated graphs. */
import { expect, it } from 'vitest';
import { buildTopology } from './buildTopology';
import { findDistances } from './graphSearch';
import type { Topology, TopologyKind } from './topologyTypes';
import { listSeeds } from '../testing/testDepth';

function build(kind: TopologyKind, count: number, seed = '1'): Topology {
  const ids = Array.from({ length: count }, (_, index) => String(index + 1));
  return buildTopology({ kind }, ids, seed) as Topology;
}

const format = ({ edges }: Topology): string => edges.map((edge) => edge.join('-')).join(' ');

it.each([
  ['line', 4, '1-2 2-3 3-4', 3],
  ['ring', 5, '1-2 1-5 2-3 3-4 4-5', 2],
  ['ring', 2, '1-2', 1],
  ['ring', 1, '', 0],
  ['star', 4, '1-2 1-3 1-4', 2],
  ['grid', 5, '1-2 1-4 2-3 2-5 4-5', 3],
] as const)('builds a %s of %i nodes', (kind, count, edges, diameter) => {
  expect([format(build(kind, count)), build(kind, count).diameter]).toEqual([edges, diameter]);
});

// Share links store only the seed, so this graph must never change.
it('draws a random graph from the seed', () => {
  expect(format(build('random', 8))).toMatchInlineSnapshot(
    `"1-3 1-4 1-8 2-5 2-6 2-7 3-5 3-7 4-8 5-7 5-8 6-8"`,
  );
  expect(format(build('random', 8, '2'))).not.toBe(format(build('random', 8)));
});

function hasCrossing({ edges, positions }: Topology): boolean {
  const getSide = (...ids: readonly string[]): number => {
    const [ax = 0, ay = 0, bx = 0, by = 0, cx = 0, cy = 0] = ids.flatMap(
      (id) => positions?.get(id) ?? NaN,
    );
    return (bx - ax) * (cy - ay) - (by - ay) * (cx - ax);
  };
  return edges.some(([a, b]) =>
    edges.some(
      ([c, d]) =>
        getSide(a, b, c) * getSide(a, b, d) < 0 && getSide(c, d, a) * getSide(c, d, b) < 0,
    ),
  );
}

it('draws connected, sparse graphs without crossings', () => {
  for (const count of [1, 2, 3, 5, 8, 13, 25, 50]) {
    for (const seed of listSeeds(3).map(String)) {
      const [tree, graph] = [build('tree', count, seed), build('random', count, seed)];
      expect(tree.edges).toHaveLength(count - 1);
      expect(graph.edges.length).toBeLessThanOrEqual(1.5 * count);
      if (count >= 25) expect(graph.edges.length).toBeGreaterThan(1.25 * count);
      for (const one of [tree, graph]) {
        expect(findDistances('1', (id) => one.neighbors.get(id) ?? []).size).toBe(count);
        expect([one.positions?.size, hasCrossing(one)]).toEqual([count, false]);
      }
    }
  }
});
