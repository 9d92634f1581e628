/** The built-in scenarios of the election in a tree. */
import { buildPresets, buildPresetTexts } from '../../sdk/presetTable';
import type { PresetTable } from '../../sdk/presetTable';
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['Tel', 'saturation', 'wake-up', 'acyclic'],
};

const base = { algorithm: 'tree', seed: '1', network: { delayMs: [8, 12] } };

/**
 *     8 - 2 - 5 - 3 - 7
 *         |   |   |
 *         4   1   6
 */
const example = {
  ...base,
  nodes: [1, 2, 3, 4, 5, 6, 7, 8],
  topology: {
    edges: [
      [8, 2],
      [2, 5],
      [5, 3],
      [3, 7],
      [2, 4],
      [5, 1],
      [3, 6],
    ],
  },
  params: { initiators: [1] },
};

const table: PresetTable = {
  election: {
    title: 'From the leaves inward and back',
    watch:
      'Node 1 wakes up the tree. The leaves send their IDs inward, and each inner node passes on the highest. Two tokens cross on one edge, and the result travels back out. Every edge carries four messages, 28 in all.',
    scenario: example,
  },
  'slow-link': {
    title: 'A slow link moves the meeting point',
    watch:
      'Messages between nodes 3 and 7 are slow, so all other tokens travel toward that edge and two of them cross there. Node 8 still wins, and the election still takes 28 messages.',
    scenario: {
      ...example,
      params: { initiators: 'all' },
      network: { ...base.network, links: { '7>3': { delayMs: 60 }, '3>7': { delayMs: 60 } } },
    },
  },
  'large-tree': {
    title: 'A tree of 25 nodes',
    watch:
      'All nodes of a random tree start at once. The arrows to the parents grow from the leaves toward the middle, and the election takes 4n − 4 = 96 messages.',
    scenario: { ...base, seed: '2', nodes: 25, topology: { kind: 'tree' } },
  },
  crash: {
    title: 'A crashed leaf blocks every node',
    watch:
      'Leaf 6 crashes before it wakes up. Node 3 waits forever for its WAKEUP, and all other tokens travel toward node 3 and stop there. No node decides.',
    scenario: { ...example, commands: [{ atMs: 15, do: 'crash', node: 6 }] },
  },
};

export const scenarios = buildPresets(table);
export const scenarioTexts = buildPresetTexts(table);
