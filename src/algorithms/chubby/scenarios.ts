/**
 * Built-in Chubby scenarios: typical failover, best and worst cases, and lease and session
 * failures.
 */
import type { Json, ScenarioPreset } from '../../engine/protocol';
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['Burrows', 'Google'],
  essentials: ['typical'],
};

/** Session timings at one tenth of the paper's values, so that expiry is quick enough to watch. */
const FAST_PARAMS = {
  leaseMs: 600,
  renewEveryMs: 200,
  backoffMs: [50, 250],
  sessionLeaseMs: 1200,
  graceMs: 4500,
  lockDelayMs: 2000,
} as const;

function createPreset(id: string, scenario: { readonly [key: string]: Json }): ScenarioPreset {
  const { params, ...rest } = scenario;
  return {
    id,
    title: `preset.${id}.title`,
    watch: `preset.${id}.watch`,
    scenario: {
      v: 2,
      algorithm: 'chubby',
      nodes: 5,
      seed: '7',
      network: { delayMs: [5, 15] },
      initial: { leader: 'n1' },
      ...rest,
      params: { ...FAST_PARAMS, ...(params as { readonly [name: string]: Json } | undefined) },
    },
  };
}

/**
 * Crashes all replicas until `untilMs`. A new master is elected about 0.75 s after they restart.
 */
function createOutage(untilMs: number): Json {
  const node = ['n1', 'n2', 'n3', 'n4', 'n5'];
  return [
    { atMs: 2000, do: 'crash', node },
    { atMs: untilMs, do: 'restart', node },
  ];
}

export const scenarios: readonly ScenarioPreset[] = [
  createPreset('typical', { commands: [{ atMs: 2000, do: 'crash', node: 'leader' }] }),
  createPreset('best', { commands: [{ atMs: 2000, do: 'act', node: 'c1', action: 'release' }] }),
  createPreset('worst', { commands: [{ atMs: 2000, do: 'crash', node: 'c1' }] }),
  createPreset('split-vote', {
    nodes: 4,
    initial: {},
    network: { delayMs: 10, links: { 'n2>n4': { delayMs: 5 } } },
    commands: [{ atMs: 30, do: 'timeout', node: ['n1', 'n2'] }],
  }),
  createPreset('cut-off', {
    commands: [
      { atMs: 2000, do: 'partition', groups: [['c1'], ['rest']] },
      { atMs: 6000, do: 'heal' },
    ],
  }),
  createPreset('jeopardy-safe', { disk: { writeMs: 20 }, commands: createOutage(5650) }),
  createPreset('jeopardy-expired', { commands: createOutage(7050) }),
  createPreset('drift', {
    commands: [
      { atMs: 2000, do: 'clock', node: 'n1', ppm: -400_000 },
      { atMs: 2000, do: 'partition', groups: [['n1', 'c1'], ['rest']] },
      { atMs: 2650, do: 'act', node: 'c1', action: 'release' },
      { atMs: 5000, do: 'heal' },
    ],
  }),
  createPreset('late-write', {
    params: { lockDelayMs: 0 },
    commands: [
      { atMs: 2000, do: 'set', link: { from: 'c1', to: 'n1', oneWay: true, delayMs: 2500 } },
    ],
  }),
  createPreset('stale-answer', {
    network: { delayMs: 10 },
    commands: [
      // Duplicate the reply that grants c1 the lock, and deliver the copy three seconds late.
      { atMs: 95, do: 'duplicate', message: 'n1>c1#3', type: 'LOCK' },
      { atMs: 96, do: 'delay', message: 'n1>c1#3b', type: 'LOCK', byMs: 3000 },
      { atMs: 1000, do: 'act', node: 'c1', action: 'release' },
    ],
  }),
  createPreset('worn-out', {
    nodes: 3,
    commands: [
      { atMs: 1000, do: 'partition', groups: [['n2'], ['rest']] },
      { atMs: 2500, do: 'heal' },
      { atMs: 4000, do: 'partition', groups: [['n3'], ['rest']] },
      { atMs: 5500, do: 'heal' },
    ],
  }),
];
