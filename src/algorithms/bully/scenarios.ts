/**
 * The built-in Bully scenarios. Tests verify each scenario's description (its `watch` text), so
 * they fail if a change to defaults or behavior makes a description wrong.
 */
import type { Preset } from '../../engine/protocol';

export { presetTexts } from './presentation/scenarioTexts';

function preset(id: string, scenario: Preset['scenario']): Preset {
  return { id, title: `preset.${id}.title`, watch: `preset.${id}.watch`, scenario };
}

/** Five nodes with n5 as the initial leader. */
const FIVE = { v: 2, algorithm: 'bully', nodes: 5, seed: '1', initial: { leader: 'n5' } } as const;

const ORIGINAL = { ...FIVE, params: { variant: 'garcia-molina' } } as const;

export const presets: readonly Preset[] = [
  preset('leader-crashes', {
    ...FIVE,
    name: 'Leader crash',
    commands: [{ atMs: 500, do: 'crash', node: 'leader' }],
  }),
  preset('lowest-notices', {
    ...FIVE,
    name: 'Worst case: crash detected by the lowest node',
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n1' },
    ],
    shiftMs: 0,
  }),
  preset('second-notices', {
    ...FIVE,
    name: 'Best case: crash detected by the second-highest node',
    params: { shortcut: true },
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n4' },
    ],
    shiftMs: 0,
  }),
  preset('slow-answer', {
    ...FIVE,
    name: 'Late OK message',
    network: { delayMs: 10, links: { 'n4>n3': { delayMs: 60 } } },
    // The ping timeout is long enough for the slow link, so that only the OK timeout expires.
    params: { pingWaitMs: 200 },
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n3' },
    ],
  }),
  preset('short-wait', {
    ...FIVE,
    name: 'Timeout shorter than a round trip',
    network: { delayMs: 30 },
    // The OK timeout is shorter than the 60 ms round trip. The ping timeout is long enough.
    params: { okWaitMs: 40, pingWaitMs: 200 },
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n3' },
    ],
  }),
  preset('two-leaders', {
    ...FIVE,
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
  preset('highest-returns', {
    ...FIVE,
    name: 'Restart of the highest node',
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n4' },
      { atMs: 1200, do: 'restart', node: 'n5' },
    ],
  }),
  preset('overtaken', {
    ...FIVE,
    name: 'Late COORDINATOR message',
    network: { delayMs: 5, links: { 'n4>n1': { delayMs: 20 } } },
    commands: [
      { atMs: 100, do: 'crash', node: 'n5' },
      { atMs: 200, do: 'timeout', node: 'n4' },
      { atMs: 251, do: 'restart', node: 'n5' },
    ],
  }),
  preset('answerer-dies', {
    ...FIVE,
    name: 'Crash after replying OK',
    network: { delayMs: 10 },
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n3' },
      { atMs: 530, do: 'crash', node: 'n4' },
    ],
  }),
  preset('original-crash', {
    ...ORIGINAL,
    name: 'Garcia-Molina: coordinator crash',
    commands: [{ atMs: 500, do: 'crash', node: 'leader' }],
  }),
  preset('original-returns', {
    ...ORIGINAL,
    name: 'Garcia-Molina: restart of the highest node',
    network: { delayMs: 10 },
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n4' },
      { atMs: 2000, do: 'restart', node: 'n5' },
    ],
  }),
  preset('original-joins', {
    ...ORIGINAL,
    name: 'Garcia-Molina: restart of a lower node',
    network: { delayMs: 10 },
    commands: [
      { atMs: 300, do: 'crash', node: 'n2' },
      { atMs: 1300, do: 'restart', node: 'n2' },
    ],
  }),
  preset('original-forgets', {
    ...ORIGINAL,
    name: 'Garcia-Molina: restart of a halted node',
    network: { delayMs: 10 },
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n4' },
      { atMs: 600, do: 'crash', node: 'n2' },
      { atMs: 601, do: 'restart', node: 'n2' },
    ],
  }),
  preset('original-candidate-dies', {
    ...ORIGINAL,
    name: 'Garcia-Molina: candidate crash during an election',
    network: { delayMs: 10 },
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n4' },
      { atMs: 592, do: 'crash', node: 'n4' },
    ],
  }),
  preset('original-slow', {
    ...ORIGINAL,
    name: 'Garcia-Molina: late reply',
    network: { delayMs: 10, links: { 'n4>n3': { delayMs: 200 } } },
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n3' },
    ],
  }),
  preset('original-split', {
    ...ORIGINAL,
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
];
