/** The built-in scenarios of the election in a tree. */
import type { LibraryListing } from '../../scenario/types';
import { defineScenarios } from '../../sdk/defineScenarios';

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

export const scenarios = defineScenarios(base, {
  election: {
    title: 'From the leaves inward and back',
    description:
      'Node 1 wakes up the tree. The leaves send their IDs inward, and each inner node passes on the highest. Two tokens cross on one edge, and the result travels back out. Every edge carries four messages, 28 in all.',
    highlight: {
      when: 'applies',
      rule: 'TE6',
      nth: 8,
      say: 'A node sends its token to the last neighbor it has not heard from, its parent. Nodes 2 and 5 chose each other, so their tokens cross, and both will learn that 8 wins.',
    },
    scenario: example,
  },
  'slow-link': {
    title: 'A slow link moves the meeting point',
    description:
      'Messages between nodes 3 and 7 are slow, so all other tokens travel toward that edge and two of them cross there. Node 8 still wins, and the election still takes 28 messages.',
    highlight: {
      when: 'applies',
      rule: 'TE7',
      say: 'Two tokens cross on the slow edge between nodes 3 and 7, so the result spreads from there.',
    },
    scenario: {
      ...example,
      params: { initiators: 'all' },
      network: { ...base.network, links: { '7>3': { delayMs: 60 }, '3>7': { delayMs: 60 } } },
    },
  },
  'large-tree': {
    title: 'A tree of 25 nodes',
    description:
      'All nodes of a random tree start at once. The arrows to the parents grow from the leaves toward the middle, and the election takes 4n − 4 = 96 messages.',
    highlight: {
      when: 'applies',
      rule: 'TE7',
      say: 'Tokens carried the highest IDs inward until n6 and n20 chose each other as parent. n6 has now heard from all sides, and sends the winning ID, 25, back out.',
    },
    scenario: { seed: '2', nodes: 25, topology: { kind: 'tree' } },
  },
  crash: {
    title: 'A crashed leaf blocks every node',
    description:
      'Leaf 6 crashes before it wakes up. Node 3 waits forever for its WAKEUP, and all other tokens travel toward node 3 and stop there. No node decides.',
    highlight: {
      when: 'lost',
      node: '6',
      say: 'The WAKEUP is lost because node 6 is down. Node 3 will never finish its wake-up phase, so it will never send a token.',
    },
    scenario: { ...example, commands: [{ atMs: 15, do: 'crash', node: 6 }] },
  },
});
