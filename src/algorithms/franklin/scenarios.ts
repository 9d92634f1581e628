/** The built-in scenarios of Franklin's algorithm. */
import { buildPresetTexts, buildPresets } from '../../sdk/presetTable';
import type { PresetTable } from '../../sdk/presetTable';
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = { names: ['undirected ring', 'local maximum'] };

const base = { algorithm: 'franklin', nodes: [3, 8, 1, 5, 2, 7, 4, 6], network: { delayMs: 10 } };

const table: PresetTable = {
  halving: {
    title: 'Half survive each phase',
    watch:
      'The worst case for eight nodes. Four, two and then one node stay active, and each of the four phases costs 16 messages.',
    scenario: base,
  },
  'three-initiators': {
    title: 'Three initiators',
    watch:
      'Only 3, 5 and 4 compete. The other nodes are passive from the start, so 5 wins although higher IDs exist.',
    scenario: { ...base, params: { initiators: [3, 5, 4] } },
  },
  'large-ring': {
    title: '25 nodes with random delays',
    watch:
      'Different parts of the ring are in different phases at the same time. Each phase still costs exactly 50 messages.',
    scenario: {
      ...base,
      nodes: [
        12, 3, 21, 8, 17, 1, 14, 25, 6, 10, 19, 4, 23, 9, 15, 2, 20, 11, 7, 24, 13, 5, 18, 22, 16,
      ],
      network: { delayMs: [5, 15] },
    },
  },
  'passive-crash': {
    title: 'A passive node crashes',
    watch:
      'A passive node cannot win, but it must still forward messages. Its crash stops the election for good.',
    scenario: { ...base, commands: [{ atMs: 15, do: 'crash', node: 1 }] },
  },
};

export const scenarios = buildPresets(table);
export const scenarioTexts = buildPresetTexts(table);
