/**
 * Tests that a stroke produces a `partition` command if it splits the cluster, and a
 * `cut` command otherwise.
 */
import { describe, expect, it } from 'vitest';
import {
  getPartitionCommandForStroke,
  findConnectedNodeGroups,
  previewPartitionStroke,
} from './partitionStroke';
import { createTestSession } from '../testing/fixtures';
import type { Point } from '../types';

const ids = ['n1', 'n2', 'n3', 'n4'];
const square = new Map<string, Point>([
  ['n1', { x: 0, y: 0 }],
  ['n2', { x: 100, y: 0 }],
  ['n3', { x: 100, y: 100 }],
  ['n4', { x: 0, y: 100 }],
]);
const fullyConnected = { ids, linked: () => true };
const verticalStroke = [
  { x: 50, y: -20 },
  { x: 48, y: 60 },
  { x: 50, y: 120 },
];

describe('previewPartitionStroke', () => {
  it('reports the crossed links and the resulting groups', () => {
    const mark = previewPartitionStroke(fullyConnected, square, verticalStroke);
    expect(mark.pairs).toHaveLength(4);
    expect(mark.groups).toEqual([
      ['n1', 'n4'],
      ['n2', 'n3'],
    ]);
    expect(getPartitionCommandForStroke(fullyConnected, mark)).toEqual({
      do: 'partition',
      groups: mark.groups,
    });
  });

  it.each([
    ['is short', [-5, 20, 20, -5], []],
    ['only enters the cluster', [50, -80, 50, 20], []],
    ['turns back', [40, -80, 40, 120, 45, -80], []],
    ['stops most of the way across', [40, -20, 40, 80], ['n1', 'n4']],
    ['has a point on a link', [40, -20, 40, 0, 40, 120], ['n1', 'n4']],
    ['circles a node', [70, 80, 70, 130, 130, 130, 130, 70, 80, 70], ['n3']],
  ])('separates the right nodes if the stroke %s', (_, path, separated) => {
    const points = path.flatMap((x, at) => (at % 2 === 0 ? { x, y: path[at + 1]! } : []));
    const mark = previewPartitionStroke(fullyConnected, square, points);
    expect(mark.separated).toEqual(separated);
    expect(getPartitionCommandForStroke(fullyConnected, mark)?.do).toBe(
      separated.length > 0 ? 'partition' : undefined,
    );
  });

  it('cuts exactly the crossed edges of a topology that stays connected', async () => {
    const edges = ids.map((id, at) => [id, ids[(at + 1) % 4]!] as const);
    const { world } = await createTestSession({ algorithm: 'echo', nodes: 4, topology: { edges } });
    const mark = previewPartitionStroke(world, square, [
      { x: 50, y: -40 },
      { x: 50, y: 40 },
    ]);
    expect(mark.groups).toBeNull();
    expect(mark.pairs).toHaveLength(1);
    const command = getPartitionCommandForStroke(fullyConnected, mark);
    expect(command).toMatchObject({ do: 'cut' });
    if (command?.do !== 'cut') throw new Error('not a cut');
    expect([command.from, command.to].flat().sort()).toEqual(['n1', 'n2']);
  });

  it('crosses nothing when drawn outside the cluster', () => {
    const mark = previewPartitionStroke(fullyConnected, square, [
      { x: -50, y: 0 },
      { x: -50, y: 100 },
    ]);
    expect(mark.pairs).toEqual([]);
    expect(getPartitionCommandForStroke(fullyConnected, mark)).toBeNull();
  });

  it('ignores links that are already cut', () => {
    const partlyCut = {
      ids,
      linked: (a: string, b: string) => !(a === 'n1' && b === 'n2') && !(a === 'n2' && b === 'n1'),
    };
    expect(previewPartitionStroke(partlyCut, square, verticalStroke).pairs).toHaveLength(3);
  });

  it('uses a cut instead of a partition to preserve existing cuts within groups', () => {
    const partlyCut = { ids, linked: (a: string, b: string) => !(a === 'n1' && b === 'n4') };
    const mark = previewPartitionStroke(partlyCut, square, verticalStroke);
    expect(mark.groups).toBeNull();
    expect(getPartitionCommandForStroke(partlyCut, mark)).toMatchObject({ do: 'cut' });
  });
});

describe('node groups', () => {
  it('require links in both directions', () => {
    const oneWay = { ids, linked: (a: string, _b: string) => a !== 'n1' };
    expect(findConnectedNodeGroups(oneWay, [])).toEqual([['n1'], ['n2', 'n3', 'n4']]);
  });
});
