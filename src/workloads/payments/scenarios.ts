/**
 * Built-in payments scenarios with three servers and one customer. The same mid-job pause is
 * repeated under each safeguard, so that the safeguards can be compared.
 */
import type { Json, ScenarioPreset } from '../../engine/protocol';
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['Kleppmann'],
  essentials: ['twice', 'fenced-bank'],
};

type JsonObject = { readonly [key: string]: Json };

function createPreset(id: string, workload: JsonObject, scenario: JsonObject): ScenarioPreset {
  return {
    id,
    title: `payments.preset.${id}.title`,
    watch: `payments.preset.${id}.watch`,
    scenario: {
      v: 2,
      algorithm: 'raft',
      nodes: 3,
      seed: '3',
      network: { delayMs: 10 },
      initial: { leader: 'n1' },
      ...scenario,
      workload: { kind: 'payments', customers: 1, ...workload },
    },
  };
}

/**
 * The leader accepts a purchase at 210 ms, then pauses for one second before it charges the
 * customer.
 */
const PAUSED: JsonObject = {
  commands: [{ atMs: 240, do: 'pause', node: 'n1', forMs: 1000 }],
  untilMs: 3000,
};

/** The leader sends its charge and crashes before the reply arrives. */
const CRASHED: JsonObject = {
  commands: [
    { atMs: 255, do: 'crash', node: 'n1' },
    { atMs: 1500, do: 'restart', node: 'n1' },
  ],
  untilMs: 3000,
};

/**
 * Settings that ensure no leader is ever elected: a ring with no initial leader, which starts an
 * election only when a leader fails.
 */
const NO_ELECTION: JsonObject = {
  algorithm: 'ring',
  params: { initiators: 'detector' },
  initial: {},
};

export const scenarios: readonly ScenarioPreset[] = [
  createPreset('no-election', { elect: false }, { ...NO_ELECTION, untilMs: 2000 }),
  createPreset('leader', {}, { commands: [{ atMs: 1150, do: 'crash', node: 'leader' }] }),
  createPreset('twice', {}, PAUSED),
  createPreset('fenced-bank', { fence: 'bank' }, PAUSED),
  createPreset('fenced-database', { fence: 'database' }, PAUSED),
  createPreset('idempotent', { idempotency: true }, PAUSED),
  createPreset('crash-between', { fence: 'bank' }, CRASHED),
  createPreset(
    'granted-token',
    { fence: 'bank', everyMs: 400, workMs: 700 },
    {
      algorithm: 'kubernetes',
      initial: {},
      network: { delayMs: [5, 15] },
      params: { leaseDurationMs: 3000, renewDeadlineMs: 2000, retryPeriodMs: 200 },
      commands: [{ atMs: 3000, do: 'pause', node: 'leader', forMs: 6000 }],
      untilMs: 11_000,
    },
  ),
  createPreset(
    'rank-token',
    { fence: 'bank' },
    {
      algorithm: 'bully',
      initial: { leader: 'n3' },
      commands: [{ atMs: 1150, do: 'crash', node: 'n3' }],
      untilMs: 5000,
    },
  ),
];
