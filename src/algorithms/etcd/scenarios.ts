/** Built-in etcd scenarios: a typical failover, the best and worst cases, and failure modes. */
import type { Json, ScenarioPreset } from '../../engine/protocol';
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['CoreOS', 'clientv3'],
  essentials: ['typical'],
};

export { scenarioTexts } from './presentation/scenarioTexts';

/** Leases last 3 s, so that expiry is quick enough to watch. Raft timing uses etcd's defaults. */
const SHORT_LEASES = { ttlMs: 3000, keepAliveMs: 1000 } as const;

function definePreset(id: string, scenario: { readonly [key: string]: Json }): ScenarioPreset {
  const { params, ...rest } = scenario;
  return {
    id,
    title: `preset.${id}.title`,
    watch: `preset.${id}.watch`,
    scenario: {
      v: 2,
      algorithm: 'etcd',
      nodes: 3,
      seed: '7',
      network: { delayMs: 10 },
      ...rest,
      params: { ...SHORT_LEASES, ...(params as { readonly [name: string]: Json } | undefined) },
    },
  };
}

const THREE_SERVERS = { replicas: 3 } as const;

export const scenarios: readonly ScenarioPreset[] = [
  definePreset('typical', { commands: [{ atMs: 5000, do: 'crash', node: 'leader' }] }),
  definePreset('best', {
    nodes: 5,
    params: THREE_SERVERS,
    commands: [
      { atMs: 5000, do: 'act', node: 'leader', action: 'resign' },
      { atMs: 6500, do: 'act', node: 'leader', action: 'close' },
    ],
  }),
  definePreset('worst', {
    params: { ...THREE_SERVERS, ttlMs: 5000 },
    commands: [
      { atMs: 5000, do: 'crash', node: 'leader' },
      { atMs: 9000, do: 'crash', node: 'store-leader' },
      { atMs: 12_000, do: 'restart', node: ['s1', 's2', 's3'] },
    ],
  }),
  definePreset('pause', {
    commands: [{ atMs: 5000, do: 'pause', node: 'leader', forMs: 6000, resumeFirst: 'messages' }],
  }),
  definePreset('mid-queue', {
    nodes: 4,
    params: THREE_SERVERS,
    commands: [{ atMs: 5000, do: 'crash', node: 'n2' }],
  }),
  definePreset('cut-off', {
    params: { careful: true },
    commands: [
      { atMs: 5000, do: 'partition', groups: [['leader'], ['rest']] },
      { atMs: 12_000, do: 'heal' },
    ],
  }),
  definePreset('store-cut', {
    params: { ...THREE_SERVERS, careful: true },
    commands: [
      { atMs: 5000, do: 'partition', groups: [['s1'], ['s2'], ['rest']] },
      { atMs: 12_000, do: 'heal' },
    ],
  }),
  definePreset('proclaim', {
    commands: [{ atMs: 5000, do: 'act', node: 'leader', action: 'campaign', args: 'another word' }],
  }),
  definePreset('stale-store', {
    params: THREE_SERVERS,
    commands: [
      { atMs: 5000, do: 'cut', from: 'store-leader', to: ['s1', 's2', 's3'] },
      { atMs: 5100, do: 'act', node: 'leader', action: 'resign' },
      { atMs: 8500, do: 'heal' },
    ],
  }),
  definePreset('just-too-late', {
    commands: [{ atMs: 5000, do: 'pause', node: 'leader', forMs: 2100 }],
  }),
  definePreset('fenced', {
    commands: [
      { atMs: 5000, do: 'pause', node: 'n1', forMs: 3500 },
      { atMs: 9500, do: 'act', node: 'n1', action: 'campaign', args: 'still me' },
    ],
  }),
  definePreset('drift', {
    commands: [
      { atMs: 3000, do: 'pause', node: 'n2', forMs: 3600 },
      { atMs: 5000, do: 'crash', node: 'n1' },
    ],
  }),
  definePreset('own-key', {
    params: { checkKey: true },
    commands: [
      { atMs: 3000, do: 'pause', node: 'n2', forMs: 3600 },
      { atMs: 5000, do: 'crash', node: 'n1' },
    ],
  }),
  definePreset('split-vote', {
    params: { ...THREE_SERVERS, preVote: false },
    commands: [
      { atMs: 100, do: 'timeout', node: ['s1', 's2', 's3'] },
      { atMs: 700, do: 'timeout', node: ['s1', 's2'] },
      { atMs: 5000, do: 'timeout', node: 'store-leader' },
    ],
  }),
  definePreset('left-behind', {
    params: { ...THREE_SERVERS, preVote: false },
    commands: [
      { atMs: 3000, do: 'partition', groups: [['s1'], ['rest']] },
      { atMs: 3050, do: 'timeout', node: 's2' },
      { atMs: 3400, do: 'timeout', node: 's3' },
      { atMs: 3900, do: 'heal' },
      { atMs: 3900, do: 'timeout', node: 's1' },
    ],
  }),
  definePreset('written-before', {
    params: { ...THREE_SERVERS, ttlMs: 6000 },
    commands: [
      { atMs: 2500, do: 'crash', node: 'n3' },
      { atMs: 3900, do: 'block', types: ['raft/AppendEntriesReply'] },
      { atMs: 4000, do: 'restart', node: 'n3' },
      { atMs: 4300, do: 'crash', node: 'store-leader' },
      { atMs: 5800, do: 'unblock', types: ['raft/AppendEntriesReply'] },
    ],
  }),
  definePreset('all-restart', {
    seed: '3',
    params: { ...THREE_SERVERS, ttlMs: 6000 },
    network: { delayMs: [5, 15], loss: 0.2 },
    commands: [
      { atMs: 5000, do: 'crash', node: ['s1', 's2', 's3'] },
      { atMs: 6000, do: 'restart', node: ['s1', 's2', 's3'] },
    ],
  }),
  definePreset('stuck-disk', {
    params: THREE_SERVERS,
    commands: [
      { atMs: 5000, do: 'set', disk: { node: 'store-leader', stuck: true } },
      { atMs: 5200, do: 'act', node: 'leader', action: 'resign' },
      { atMs: 9000, do: 'set', disk: { node: ['s1', 's2', 's3'], stuck: false } },
    ],
  }),
  definePreset('pre-vote', {
    params: { ...THREE_SERVERS, checkQuorum: false },
    commands: [
      { atMs: 100, do: 'timeout', node: ['s1', 's2'] },
      { atMs: 3500, do: 'partition', groups: [['s3'], ['rest']] },
      { atMs: 4000, do: 'act', node: 'leader', action: 'resign' },
      { atMs: 6000, do: 'heal' },
      { atMs: 6000, do: 'timeout', node: 's3' },
    ],
  }),
];
