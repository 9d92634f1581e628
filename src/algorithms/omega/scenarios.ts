/** The built-in Ω scenarios. */
import { buildPresetTexts, buildPresets } from '../../sdk/presetTable';
import type { PresetTable } from '../../sdk/presetTable';
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['Ω', 'Cachin', 'Guerraoui', 'Chandra', 'Toueg'],
};

const algorithm = 'omega';

const table: PresetTable = {
  'slow-start': {
    title: 'Two leaders, then one',
    watch:
      'The link from node 8 to node 7 is slow, so node 7 wrongly suspects node 8 and trusts itself. After the late reply, node 7 increases its timeout to 400 ms, and all nodes agree for good.',
    scenario: {
      algorithm,
      // Nodes 7 and 8 face each other, which leaves room for the messages on the slow link.
      nodes: [1, 2, 7, 3, 4, 5, 8, 6],
      network: { delayMs: [20, 60], links: { '8>7': { delayMs: 330 } } },
      untilMs: 2000,
    },
  },
  'leader-crash': {
    title: 'A crash among 25 nodes',
    watch:
      'The leader crashes. Each node notices by itself and trusts the next highest ID, without any election message.',
    scenario: {
      algorithm,
      nodes: 25,
      network: { delayMs: [20, 60] },
      commands: [{ atMs: 350, do: 'crash', node: 'n25' }],
      untilMs: 1000,
    },
  },
  'fixed-timeout': {
    title: 'A timeout that never grows',
    watch:
      'The timeout stays shorter than the slowest replies, so false suspicions and leader changes never end.',
    scenario: {
      algorithm,
      nodes: 4,
      params: { growTimeout: false },
      network: { delayMs: [60, 260] },
      untilMs: 10_000,
    },
  },
  partition: {
    title: 'A partition that never heals',
    watch:
      'Ω assumes that live nodes can eventually communicate. While they cannot, each side keeps its own leader.',
    scenario: {
      algorithm,
      nodes: 5,
      network: { delayMs: [20, 60] },
      commands: [{ atMs: 350, do: 'partition', groups: [['n1', 'n2', 'n3'], ['rest']] }],
      untilMs: 2000,
    },
  },
};

export const scenarios = buildPresets(table);
export const scenarioTexts = buildPresetTexts(table);
