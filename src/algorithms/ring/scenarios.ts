/**
 * The built-in ring scenarios: a typical election, the best and worst cases, and the ways in which
 * a ring fails.
 */
import type { Json, ScenarioPreset } from '../../engine/protocol';
import { buildPresetTexts, buildPresets } from '../../sdk/presetTable';
import { releasedScenarios } from './releasedScenarios';
import { textbookScenarios } from './scenarios/textbook';
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: [],
  variantNames: {
    'chang-roberts': ['LCR'],
    passive: ['Merz'],
    list: ['Le Lann', 'LeLann'],
    'hirschberg-sinclair': ['HS', 'bidirectional'],
    peterson: ['Dolev', 'Klawe', 'Rodeh', 'DKR'],
  },
  variantBooks: { 'chang-roberts': ['Coulouris'], list: ['Tanenbaum'] },
  essentials: ['all-initiators', 'descending', 'doubling-probes'],
};

function createPreset(
  id: string,
  variant: string,
  scenario: { readonly [key: string]: Json },
): ScenarioPreset {
  const { params, ...rest } = scenario;
  return {
    id,
    title: `preset.${id}.title`,
    watch: `preset.${id}.watch`,
    scenario: {
      v: 2,
      algorithm: 'ring',
      nodes: [1, 2, 3, 4, 5],
      seed: '7',
      network: { delayMs: 10 },
      ...rest,
      params: { variant, ...(params as { readonly [name: string]: Json } | undefined) },
    },
  };
}

const INITIAL_LEADER: Json = { leader: 5 };

const listed: readonly ScenarioPreset[] = [
  createPreset('all-initiators', 'chang-roberts', { nodes: [3, 1, 4, 2, 5] }),
  createPreset('ascending', 'chang-roberts', {}),
  createPreset('descending', 'chang-roberts', { nodes: [5, 4, 3, 2, 1] }),
  createPreset('broken-ring', 'chang-roberts', {
    initial: INITIAL_LEADER,
    commands: [
      { atMs: 200, do: 'crash', node: 5 },
      { atMs: 300, do: 'timeout', node: 1 },
    ],
  }),
  createPreset('winner-crashes', 'chang-roberts', {
    params: { ackWaitMs: 50, restartMs: 2000, initiators: [1] },
    commands: [{ atMs: 75, do: 'crash', node: 5 }],
  }),
  createPreset('passive-initiators', 'passive', { params: { initiators: [2, 4] } }),
  createPreset('list-skips-crashed', 'list', {
    initial: INITIAL_LEADER,
    commands: [
      { atMs: 200, do: 'crash', node: [4, 5] },
      { atMs: 300, do: 'timeout', node: 1 },
    ],
  }),
  createPreset('concurrent-lists', 'list', {
    initial: INITIAL_LEADER,
    commands: [
      { atMs: 200, do: 'crash', node: 5 },
      { atMs: 300, do: 'timeout', node: [1, 3] },
    ],
  }),
  createPreset('partitioned-ring', 'list', {
    initial: INITIAL_LEADER,
    commands: [{ atMs: 200, do: 'partition', groups: [[1, 2, 3], ['rest']] }],
  }),
  createPreset('doubling-probes', 'hirschberg-sinclair', {
    nodes: [3, 8, 1, 5, 2, 7, 4, 6],
  }),
  createPreset('temporary-ids', 'peterson', { nodes: [3, 8, 1, 5, 2, 7, 4, 6] }),
];

export const scenarios: readonly ScenarioPreset[] = [
  ...listed,
  ...buildPresets(textbookScenarios),
  ...releasedScenarios,
];

export const scenarioTexts = buildPresetTexts(textbookScenarios);
