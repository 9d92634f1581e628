/** The built-in Itai-Rodeh scenarios. Nodes have letters as names, which suggest no ranking. */
import type { LibraryListing } from '../../scenario/types';
import { defineScenarios } from '../../sdk/defineScenarios';

export const listing: LibraryListing = {
  names: ['anonymous ring', 'symmetry breaking', 'Angluin', 'Las Vegas'],
};

const NAMES = [...'ABCDEFGHIJKLMNOPQRSTUVWXY'];
const base = { algorithm: 'itai-rodeh', network: { delayMs: 10 } };

const createNodes = (drawsByNode: readonly (readonly number[])[]) =>
  drawsByNode.map((draws, index) => ({ id: NAMES[index] ?? '', params: { draws } }));

export const scenarios = defineScenarios(base, {
  tie: {
    title: 'A tie, then a winner',
    description:
      'Two of eight nodes draw the highest number. The dirty bit reveals the tie, and only these two draw again. The names are only labels for you.',
    highlight: {
      when: 'applies',
      rule: 'IR2',
      afterMs: 60,
      nth: 2,
      say: 'The letters are only labels. B and F both drew 7, so each has marked the other’s message as a tie (=). When the messages return, B and F will draw again.',
    },
    scenario: { nodes: createNodes([[3], [7, 2], [1], [5], [2], [7, 6], [4], [6]]) },
  },
  'no-randomness': {
    title: 'Without randomness',
    description:
      'Every node always draws 1. All nodes stay in the same state, so no node can ever win. The names are only labels for you.',
    highlight: {
      when: 'applies',
      rule: 'IR7',
      nth: 10,
      say: 'All five nodes have tied again. Identical nodes that receive identical messages stay identical forever.',
    },
    scenario: { nodes: NAMES.slice(0, 5), params: { maxNumber: 1 }, untilMs: 500 },
  },
  'large-ring': {
    title: '25 anonymous nodes',
    description:
      'Each node draws a number from 1 to 25. Most numbers are discarded after a few hops. The names are only labels for you.',
    highlight: {
      when: 'applies',
      rule: 'IR4',
      afterMs: 40,
      say: 'Nodes without IDs draw numbers, and stay active (blue) until they receive a higher one. M and T both drew the highest, 25, so they will draw again.',
    },
    scenario: { nodes: NAMES, network: { delayMs: [5, 15] } },
  },
  'wrong-size': {
    title: 'The wrong ring size',
    description:
      'Eight nodes believe that the ring has four. Two nodes mistake each other’s message for their own, and both become the leader.',
    highlight: {
      when: 'rivals',
      say: 'A and E each receive a 4 after four hops, and take it for their own message. Both become the leader.',
    },
    scenario: {
      nodes: createNodes([[4], [1], [3], [2], [4], [1], [3], [2]]),
      params: { ringSize: 4 },
    },
  },
});
