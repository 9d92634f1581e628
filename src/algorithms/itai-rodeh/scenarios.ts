/** The built-in Itai-Rodeh scenarios. Nodes have letters as names, which suggest no ranking. */
import { buildPresetTexts, buildPresets } from '../../sdk/presetTable';
import type { PresetTable } from '../../sdk/presetTable';
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['anonymous ring', 'symmetry breaking', 'Angluin', 'Las Vegas'],
};

const NAMES = [...'ABCDEFGHIJKLMNOPQRSTUVWXY'];
const base = { algorithm: 'itai-rodeh', network: { delayMs: 10 } };

const createNodes = (drawsByNode: readonly (readonly number[])[]) =>
  drawsByNode.map((draws, index) => ({ id: NAMES[index] ?? '', params: { draws } }));

const table: PresetTable = {
  tie: {
    title: 'A tie, then a winner',
    watch:
      'Two of eight nodes draw the highest number. The dirty bit reveals the tie, and only these two draw again. The names are only labels for you.',
    scenario: { ...base, nodes: createNodes([[3], [7, 2], [1], [5], [2], [7, 6], [4], [6]]) },
  },
  'no-randomness': {
    title: 'Without randomness',
    watch:
      'Every node always draws 1. All nodes stay in the same state, so no node can ever win. The names are only labels for you.',
    scenario: { ...base, nodes: NAMES.slice(0, 5), params: { maxNumber: 1 }, untilMs: 500 },
  },
  'large-ring': {
    title: '25 anonymous nodes',
    watch:
      'Each node draws a number from 1 to 25. Most numbers are discarded after a few hops. The names are only labels for you.',
    scenario: { ...base, nodes: NAMES, network: { delayMs: [5, 15] } },
  },
  'wrong-size': {
    title: 'The wrong ring size',
    watch:
      'Eight nodes believe that the ring has four. Two nodes mistake each other’s message for their own, and both become the leader.',
    scenario: {
      ...base,
      nodes: createNodes([[4], [1], [3], [2], [4], [1], [3], [2]]),
      params: { ringSize: 4 },
    },
  },
};

export const scenarios = buildPresets(table);
export const scenarioTexts = buildPresetTexts(table);
