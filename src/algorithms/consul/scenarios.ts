/** Built-in Consul scenarios: a typical failover, the best and worst cases, and failure modes. */
import type { Json, ScenarioPreset } from '../../engine/protocol';
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['HashiCorp'],
};

export { scenarioTexts } from './presentation/scenarioTexts';

/** Session timing is one fifteenth of the defaults, so that expiry is quick enough to watch. */
const SHORT_TIMEOUTS = {
  ttlMs: 1000,
  lockDelayMs: 1000,
  retryMs: 333,
  electionTimeoutMs: [150, 300],
  heartbeatMs: 30,
} as const;

function definePreset(id: string, scenario: { readonly [key: string]: Json }): ScenarioPreset {
  const { params, ...rest } = scenario;
  return {
    id,
    title: `preset.${id}.title`,
    watch: `preset.${id}.watch`,
    scenario: {
      v: 2,
      algorithm: 'consul',
      nodes: 3,
      seed: '7',
      network: { delayMs: [5, 15] },
      ...rest,
      params: { ...SHORT_TIMEOUTS, ...(params as { readonly [name: string]: Json } | undefined) },
    },
  };
}

export const scenarios: readonly ScenarioPreset[] = [
  definePreset('typical', { commands: [{ atMs: 3000, do: 'crash', node: 'leader' }] }),
  definePreset('best', {
    commands: [{ atMs: 3000, do: 'act', node: 'leader', action: 'release' }],
  }),
  definePreset('worst', {
    params: { replicas: 3 },
    commands: [
      { atMs: 3000, do: 'crash', node: 'leader' },
      { atMs: 4500, do: 'crash', node: 'store-leader' },
      { atMs: 5500, do: 'restart', node: ['s1', 's2', 's3'] },
    ],
  }),
  definePreset('lock-delay', {
    commands: [{ atMs: 3000, do: 'act', node: 'leader', action: 'destroy' }],
  }),
  definePreset('cut-off', {
    commands: [{ atMs: 3000, do: 'partition', groups: [['leader'], ['rest']] }],
  }),
  definePreset('pause', {
    params: { careful: true },
    commands: [{ atMs: 3000, do: 'pause', node: 'leader', forMs: 4500, resumeFirst: 'messages' }],
  }),
  definePreset('drift', {
    params: { lockDelayMs: 0, careful: true },
    commands: [
      { atMs: 2000, do: 'clock', node: 'leader', ppm: -500_000 },
      { atMs: 2000, do: 'clock', node: 's1', ppm: 500_000 },
      { atMs: 3000, do: 'partition', groups: [['leader'], ['rest']] },
      { atMs: 4400, do: 'heal' },
    ],
  }),
  definePreset('store-leader', {
    params: { replicas: 3 },
    commands: [
      { atMs: 3000, do: 'crash', node: 'store-leader' },
      { atMs: 6000, do: 'restart', node: ['s1', 's2', 's3'] },
    ],
  }),
  definePreset('stale-store', {
    params: { replicas: 3 },
    commands: [
      { atMs: 3000, do: 'partition', groups: [['store-leader', 'leader'], ['rest']] },
      { atMs: 3010, do: 'act', node: 'leader', action: 'release' },
      { atMs: 5500, do: 'heal' },
    ],
  }),
  definePreset('all-restart', {
    params: { replicas: 3, ttlMs: 3000 },
    network: { delayMs: [5, 15], loss: 0.2 },
    commands: [
      { atMs: 3000, do: 'crash', node: ['s1', 's2', 's3'] },
      { atMs: 3500, do: 'restart', node: ['s1', 's2', 's3'] },
    ],
  }),
  definePreset('pre-vote', {
    params: { replicas: 3, checkQuorum: false, heartbeatMs: 100 },
    commands: [
      { atMs: 3000, do: 'partition', groups: [['s1'], ['rest']] },
      { atMs: 4000, do: 'act', node: 'leader', action: 'release' },
      { atMs: 5000, do: 'heal' },
      { atMs: 5000, do: 'timeout', node: 's1' },
    ],
  }),
  definePreset('delete', {
    params: { behavior: 'delete', lockDelayMs: 500 },
    commands: [
      { atMs: 3000, do: 'act', node: 'leader', action: 'destroy' },
      { atMs: 6000, do: 'act', node: 'leader', action: 'destroy' },
    ],
  }),
];
