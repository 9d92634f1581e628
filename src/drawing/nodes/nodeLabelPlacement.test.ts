/**
 * Tests that in large clusters every label is closest to its own node.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../engine/protocol';
import { distanceToBox } from '../geometry';
import { chooseNodeLayout } from '../layout/chooseNodeLayout';
import { placeNodeLabels } from './nodeLabelPlacement';
import type { NodeLayoutTopology } from '../layout/nodeLayout';

const STAGE = { width: 920, height: 524, positions: {} };

function createTopology(count: number): NodeLayoutTopology {
  const ids = Array.from({ length: count }, (_, at) => `n${at + 1}`);
  return { ids, main: ids, groups: [ids], layout: 'circle' };
}

/** Returns the nodes whose label is closer to another node than to themselves. */
function findMisplacedLabels(
  topology: NodeLayoutTopology,
  named: readonly NodeId[],
): readonly NodeId[] {
  const plan = chooseNodeLayout(topology, STAGE);
  const small = topology.ids.filter((id) => !named.includes(id));
  const places = placeNodeLabels(plan, named, STAGE.width, STAGE.height, small);
  return [...places].flatMap(([id, { dx, dy, w, h }]) => {
    const own = plan.positions.get(id)!;
    const box = { x: own.x + dx, y: own.y + dy, w, h };
    const nearest = [...plan.positions].sort(
      ([, a], [, b]) => distanceToBox(a, box) - distanceToBox(b, box),
    )[0]!;
    return nearest[0] === id ? [] : [id];
  });
}

describe.each([16, 20, 25])('%i nodes on a circle', (count) => {
  const topology = createTopology(count);

  it.each([1, 2, 3, 5])(
    'keeps every label closest to its own node when %i neighbors have full labels',
    (labelCount) => {
      for (let from = 0; from < count; from += 1) {
        const named = Array.from(
          { length: labelCount },
          (_, at) => `n${((from + at) % count) + 1}`,
        );
        expect(findMisplacedLabels(topology, named), named.join(' ')).toEqual([]);
      }
    },
  );
});
