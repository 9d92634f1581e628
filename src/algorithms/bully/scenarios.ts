/**
 * The built-in Bully scenarios. Tests check that each scenario still behaves as its description
 * says.
 */
import type { ScenarioPreset } from '../../engine/protocol';
import { buildPresetTexts, buildPresets } from '../../sdk/presetTable';
import { textbookScenarios } from './scenarios/textbook';
import { scenarioTexts as coreTexts } from './presentation/scenarioTexts';
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['Garcia-Molina'],
  variantBooks: {
    textbook: ['Coulouris', 'Tanenbaum'],
  },
  essentials: ['leader-crashes', 'lowest-notices', 'two-leaders'],
};

function createPreset(id: string, scenario: ScenarioPreset['scenario']): ScenarioPreset {
  return { id, title: `preset.${id}.title`, watch: `preset.${id}.watch`, scenario };
}

/** Five nodes with n5 as the initial leader. */
const TEXTBOOK_BASE = {
  v: 2,
  algorithm: 'bully',
  nodes: 5,
  seed: '1',
  initial: { leader: 'n5' },
} as const;

const GARCIA_MOLINA_BASE = { ...TEXTBOOK_BASE, params: { variant: 'garcia-molina' } } as const;

export const scenarios: readonly ScenarioPreset[] = [
  createPreset('leader-crashes', {
    ...TEXTBOOK_BASE,
    name: 'Leader crash',
    commands: [{ atMs: 500, do: 'crash', node: 'leader' }],
  }),
  createPreset('lowest-notices', {
    ...TEXTBOOK_BASE,
    name: 'Worst case: crash detected by the lowest node',
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n1' },
    ],
    shiftMs: 0,
  }),
  createPreset('second-notices', {
    ...TEXTBOOK_BASE,
    name: 'Best case: crash detected by the second-highest node',
    params: { shortcut: true },
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n4' },
    ],
    shiftMs: 0,
  }),
  createPreset('slow-answer', {
    ...TEXTBOOK_BASE,
    name: 'Late OK message',
    network: { delayMs: 10, links: { 'n4>n3': { delayMs: 60 } } },
    // The ping timeout is long enough for the slow link, so that only the OK timeout expires.
    params: { pingWaitMs: 200 },
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n3' },
    ],
  }),
  createPreset('short-wait', {
    ...TEXTBOOK_BASE,
    name: 'Timeout shorter than a round trip',
    network: { delayMs: 30 },
    // The OK timeout is shorter than the 60 ms round trip. The ping timeout is long enough.
    params: { okWaitMs: 40, pingWaitMs: 200 },
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n3' },
    ],
  }),
  createPreset('two-leaders', {
    ...TEXTBOOK_BASE,
    name: 'Split brain after a partition',
    commands: [
      {
        atMs: 500,
        do: 'partition',
        groups: [
          ['n1', 'n2', 'n3'],
          ['n4', 'n5'],
        ],
      },
      { atMs: 2500, do: 'heal' },
    ],
  }),
  createPreset('highest-returns', {
    ...TEXTBOOK_BASE,
    name: 'Restart of the highest node',
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n4' },
      { atMs: 1200, do: 'restart', node: 'n5' },
    ],
  }),
  createPreset('overtaken', {
    ...TEXTBOOK_BASE,
    name: 'Late COORDINATOR message',
    network: { delayMs: 5, links: { 'n4>n1': { delayMs: 20 } } },
    commands: [
      { atMs: 100, do: 'crash', node: 'n5' },
      { atMs: 200, do: 'timeout', node: 'n4' },
      { atMs: 251, do: 'restart', node: 'n5' },
    ],
  }),
  createPreset('answerer-dies', {
    ...TEXTBOOK_BASE,
    name: 'Crash after replying OK',
    network: { delayMs: 10 },
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n3' },
      { atMs: 530, do: 'crash', node: 'n4' },
    ],
  }),
  createPreset('original-crash', {
    ...GARCIA_MOLINA_BASE,
    name: 'Garcia-Molina: coordinator crash',
    commands: [{ atMs: 500, do: 'crash', node: 'leader' }],
  }),
  createPreset('original-returns', {
    ...GARCIA_MOLINA_BASE,
    name: 'Garcia-Molina: restart of the highest node',
    network: { delayMs: 10 },
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n4' },
      { atMs: 2000, do: 'restart', node: 'n5' },
    ],
  }),
  createPreset('original-joins', {
    ...GARCIA_MOLINA_BASE,
    name: 'Garcia-Molina: restart of a lower node',
    network: { delayMs: 10 },
    commands: [
      { atMs: 300, do: 'crash', node: 'n2' },
      { atMs: 1300, do: 'restart', node: 'n2' },
    ],
  }),
  createPreset('original-forgets', {
    ...GARCIA_MOLINA_BASE,
    name: 'Garcia-Molina: restart of a halted node',
    network: { delayMs: 10 },
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n4' },
      { atMs: 600, do: 'crash', node: 'n2' },
      { atMs: 601, do: 'restart', node: 'n2' },
    ],
  }),
  createPreset('original-candidate-dies', {
    ...GARCIA_MOLINA_BASE,
    name: 'Garcia-Molina: candidate crash during an election',
    network: { delayMs: 10 },
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n4' },
      { atMs: 592, do: 'crash', node: 'n4' },
    ],
  }),
  createPreset('original-slow', {
    ...GARCIA_MOLINA_BASE,
    name: 'Garcia-Molina: late reply',
    network: { delayMs: 10, links: { 'n4>n3': { delayMs: 200 } } },
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n3' },
    ],
  }),
  createPreset('original-split', {
    ...GARCIA_MOLINA_BASE,
    name: 'Garcia-Molina: network partition',
    commands: [
      {
        atMs: 500,
        do: 'partition',
        groups: [
          ['n1', 'n2', 'n3'],
          ['n4', 'n5'],
        ],
      },
      { atMs: 4000, do: 'heal' },
    ],
  }),
  ...buildPresets(textbookScenarios),
];

export const scenarioTexts = { ...coreTexts, ...buildPresetTexts(textbookScenarios) };
