/** The built-in scenarios of the wireless election. */
import { buildPresets, buildPresetTexts } from '../../sdk/presetTable';
import type { PresetTable } from '../../sdk/presetTable';
import type { LibraryListing } from '../../scenario/types';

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
  ...base,
  nodes: [4, 6, 3, 1, 8, 2, 9, 7].map((capacity, at) => ({
    id: 'abcdefgh'.charAt(at),
    params: { capacity },
  })),
  topology: {
    edges: ['ab', 'bc', 'cd', 'de', 'bf', 'cg', 'dh', 'fg', 'gh'].map((edge) => edge.split('')),
  },
  params: { initiators: ['a'] },
};

const table: PresetTable = {
  election: {
    title: 'The highest capacity wins',
    watch:
      'The number in each node is its capacity. Node a floods the network to build a spanning tree, and each node reports the best node in its subtree. Node a then announces g, whose capacity of 9 is the highest.',
    scenario: example,
  },
  'two-sources': {
    title: 'Two sources, one election',
    watch:
      'Nodes a and e start elections at the same time, tagged with their IDs, 1 and 5. Nodes leave election 1 when election 5 reaches them. Only e collects all its ACKs, and the winner is still g.',
    scenario: { ...example, params: { initiators: ['a', 'e'] } },
  },
  'large-network': {
    title: 'A network of 25 nodes',
    watch:
      'The spanning tree grows outward from n1, and the reports flow back along it. Each report names only one node, however large its subtree is. The winner is n23, with capacity 89.',
    scenario: { ...base, nodes: 25, topology: { kind: 'random' } },
  },
  'out-of-range': {
    title: 'A node moves out of range',
    watch:
      'Node e loses its only link just before the ELECTION reaches it. Node d waits forever for its ACK, so no report gets back to the source and no leader is elected.',
    scenario: {
      ...example,
      commands: [{ atMs: 25, do: 'partition', groups: ['abcdfgh'.split(''), ['e']] }],
    },
  },
};

export const scenarios = buildPresets(table);
export const scenarioTexts = buildPresetTexts(table);
