/** The built-in scenarios of the wireless election. */
import type { LibraryListing } from '../../scenario/types';
import { defineScenarios } from '../../sdk/defineScenarios';

export const listing: LibraryListing = {
  names: ['Tanenbaum', 'Vasudevan', 'ad hoc', 'capacity', 'battery'],
};

const base = { algorithm: 'wireless', seed: '1', network: { delayMs: [8, 12] } };

/**
 * The nodes have letters, so that their names cannot be mistaken for their capacities:
 *
 *     a:4 - b:6 - c:3 - d:1 - e:8
 *            |     |     |
 *           f:2 - g:9 - h:7
 */
const example = {
  nodes: [4, 6, 3, 1, 8, 2, 9, 7].map((capacity, at) => ({
    id: 'abcdefgh'.charAt(at),
    params: { capacity },
  })),
  topology: {
    edges: ['ab', 'bc', 'cd', 'de', 'bf', 'cg', 'dh', 'fg', 'gh'].map((edge) => edge.split('')),
  },
  params: { initiators: ['a'] },
};

export const scenarios = defineScenarios(base, {
  election: {
    title: 'The highest capacity wins',
    description:
      'The number beside each node is its capacity. Node a floods the network to build a spanning tree, and each node reports the best node in its subtree. Node a then announces g, whose capacity of 9 is the highest.',
    highlight: {
      when: 'applies',
      rule: 'WE7',
      node: 'c',
      say: 'Each node reports the highest capacity in its subtree to its parent. Node g’s capacity, 9, is on its way to the source, a, which will announce g as the leader.',
    },
    scenario: example,
  },
  'two-sources': {
    title: 'Two sources, one election',
    description:
      'Nodes a and e start elections at the same time, tagged with their IDs, 1 and 5. Nodes leave election 1 when election 5 reaches them. Only e collects all its ACKs, and the winner is still g.',
    highlight: {
      when: 'applies',
      rule: 'WE2',
      node: 'a',
      say: 'Election 5 reaches node a, which gives up its own election and reports its capacity like any other node.',
    },
    scenario: { ...example, params: { initiators: ['a', 'e'] } },
  },
  'large-network': {
    title: 'A network of 25 nodes',
    description:
      'The spanning tree grows outward from n1, and the reports flow back along it. Each report names only one node, however large its subtree is. The winner is n23, with capacity 89.',
    highlight: {
      when: 'applies',
      rule: 'WE7',
      nth: 24,
      say: 'Each node reports the highest capacity in its subtree. The last report is on its way to the source, n1. It names n23, which wins with the highest capacity, 89.',
    },
    scenario: { nodes: 25, topology: { kind: 'random' } },
  },
  'out-of-range': {
    title: 'A node moves out of range',
    description:
      'Node e loses its only link just before the ELECTION reaches it. Node d waits forever for its ACK, so no report gets back to the source and no leader is elected.',
    highlight: {
      when: 'lost',
      node: 'e',
      say: 'The ELECTION cannot reach node e. Node d will wait forever for the ACK, and so will every node between d and the source.',
    },
    scenario: {
      ...example,
      commands: [{ atMs: 25, do: 'partition', groups: ['abcdfgh'.split(''), ['e']] }],
    },
  },
});
