/** The built-in scenarios of Franklin's algorithm. */
import type { LibraryListing } from '../../scenario/types';
import { defineScenarios } from '../../sdk/defineScenarios';

export const listing: LibraryListing = { names: ['undirected ring', 'local maximum'] };

const base = { algorithm: 'franklin', nodes: [3, 8, 1, 5, 2, 7, 4, 6], network: { delayMs: 10 } };

export const scenarios = defineScenarios(base, {
  halving: {
    title: 'Half survive each phase',
    description:
      'The worst case for eight nodes. Four, two and then one node stay active, and each of the four phases costs 16 messages.',
    highlight: {
      when: 'applies',
      rule: 'FR5',
      nth: 8,
      say: 'Only a node with a higher ID than both active neighbors survives a phase. Here 8, 5, 7 and 6 survive phase 1.',
    },
    scenario: {},
  },
  'three-initiators': {
    title: 'Three initiators',
    description:
      'Only 3, 5 and 4 compete. The other nodes are passive from the start, so 5 wins although higher IDs exist.',
    highlight: {
      when: 'applies',
      rule: 'FR8',
      say: 'Node 5 is the last active node, so its own ID comes back from both sides. Nodes 6, 7 and 8 never competed.',
    },
    scenario: { params: { initiators: [3, 5, 4] } },
  },
  'large-ring': {
    title: '25 nodes with random delays',
    description:
      'Different parts of the ring are in different phases at the same time. Each phase still costs exactly 50 messages.',
    highlight: {
      when: 'applies',
      rule: 'FR7',
      node: '22',
      say: 'The three blue nodes are still active in phase 3. Each sends its ID both ways to the nearest active nodes. Only 25, the highest, will survive this phase.',
    },
    scenario: {
      nodes: [
        12, 3, 21, 8, 17, 1, 14, 25, 6, 10, 19, 4, 23, 9, 15, 2, 20, 11, 7, 24, 13, 5, 18, 22, 16,
      ],
      network: { delayMs: [5, 15] },
    },
  },
  'passive-crash': {
    title: 'A passive node crashes',
    description:
      'A passive node cannot win, but it must still forward messages. Its crash stops the election for good.',
    highlight: {
      when: 'lost',
      node: '1',
      say: 'Node 1 is down, so the active nodes next to it never receive each other’s IDs. The election cannot finish.',
    },
    scenario: { commands: [{ atMs: 15, do: 'crash', node: 1 }] },
  },
});
