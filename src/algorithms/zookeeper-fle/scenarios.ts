/**
 * Example scenarios for ZooKeeper FLE: the typical, best and worst cases, and its failure modes.
 */
import type { Json, ScenarioPreset } from '../../engine/protocol';
import { buildPresetTexts, buildPresets } from '../../sdk/presetTable';
import { textbookScenarios } from './scenarios/textbook';
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['ZAB', 'ZK', 'Apache', 'Junqueira', 'Reed', 'Serafini'],
  essentials: ['longest-log'],
};

function createPreset(id: string, scenario: { readonly [key: string]: Json }): ScenarioPreset {
  return {
    id,
    title: `preset.${id}.title`,
    watch: `preset.${id}.watch`,
    scenario: { v: 2, algorithm: 'zookeeper-fle', nodes: 5, seed: '7', ...scenario },
  };
}

export const scenarios: readonly ScenarioPreset[] = [
  createPreset('typical', {
    initial: { leader: 'n5', logs: { n1: [1, 1], n2: [1, 1], n3: [1, 1], n4: [1, 1], n5: [1, 1] } },
    commands: [
      { atMs: 300, do: 'crash', node: 'leader' },
      { atMs: 2500, do: 'restart', node: 'crashed' },
    ],
    untilMs: 4000,
  }),
  createPreset('best', { network: { delayMs: 10 }, untilMs: 1000 }),
  createPreset('longest-log', {
    initial: { logs: { n1: [1, 2, 3], n2: [1, 2, 3], n3: [1, 2], n4: [1, 2], n5: [1] } },
    untilMs: 1000,
  }),
  createPreset('late-joiner', {
    initial: { leader: 'n4' },
    commands: [
      { atMs: 200, do: 'crash', node: 'n5' },
      { atMs: 600, do: 'restart', node: 'n5' },
    ],
    untilMs: 1500,
  }),
  createPreset('elected-dies', {
    network: { delayMs: 10 },
    commands: [{ atMs: 150, do: 'crash', node: 'n5' }],
    untilMs: 5000,
  }),
  createPreset('hasty', {
    nodes: 3,
    params: { finalizeWaitMs: 1 },
    network: {
      delayMs: 10,
      links: {
        'n1>n2': { delayMs: 100 },
        'n1>n3': { delayMs: 170 },
        'n2>n3': { delayMs: 140 },
      },
    },
    initial: { logs: { n1: [1, 1, 1], n2: [1, 1], n3: [1, 1] } },
    commands: [{ atMs: 200, do: 'pause', node: 'n2', forMs: 500 }],
    untilMs: 2500,
  }),
  createPreset('cut-off', {
    initial: { leader: 'n5' },
    commands: [
      { atMs: 300, do: 'partition', groups: [['n5', 'n1'], ['rest']] },
      { atMs: 500, do: 'request', node: 'n5', op: { put: ['x', '1'] } },
      { atMs: 3000, do: 'heal' },
    ],
    untilMs: 8000,
  }),
  createPreset('forgetful', {
    nodes: 3,
    initial: { leader: 'n2' },
    commands: [
      { atMs: 100, do: 'crash', node: 'n1' },
      { atMs: 200, do: 'request', node: 'n2', op: { put: ['x', '1'] } },
      { atMs: 400, do: 'crash', node: ['n2', 'n3'] },
      { atMs: 410, do: 'wipe', node: 'n3' },
      { atMs: 420, do: 'restart', node: ['n1', 'n3'] },
    ],
    untilMs: 2500,
  }),
  createPreset('majority-lost', {
    initial: { leader: 'n5' },
    commands: [
      { atMs: 300, do: 'crash', node: ['n3', 'n4', 'n5'] },
      { atMs: 5000, do: 'restart', node: 'n4' },
    ],
    untilMs: 10_000,
  }),
  ...buildPresets(textbookScenarios),
];

export const scenarioTexts = buildPresetTexts(textbookScenarios);
