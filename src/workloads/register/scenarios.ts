/** Built-in register scenarios, which compare read modes under a partition and under load. */
import type { Json, ScenarioPreset } from '../../engine/protocol';
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['key-value store'],
};

type JsonObject = { readonly [key: string]: Json };

function createPreset(
  id: string,
  workload: JsonObject,
  commands: Json,
  scenario: JsonObject = {},
): ScenarioPreset {
  return {
    id,
    title: `register.preset.${id}.title`,
    watch: `register.preset.${id}.watch`,
    scenario: {
      v: 2,
      algorithm: 'raft',
      nodes: 3,
      seed: '2',
      initial: { leader: 'n1' },
      network: { delayMs: [5, 10] },
      ...scenario,
      workload: { kind: 'register', ...workload },
      commands,
      untilMs: 5000,
    },
  };
}

/** Isolates the leader and one user from all other nodes. */
const ISOLATE_LEADER: Json = [
  { atMs: 1000, do: 'partition', groups: [['leader', 'u1'], ['rest']] },
  { atMs: 3000, do: 'heal' },
];

/** A read-heavy load that exceeds one server's capacity. */
const HEAVY_READ_LOAD = { clients: 4, readRatio: 0.9, workMs: 45 } as const;

export const scenarios: readonly ScenarioPreset[] = [
  createPreset('calm', { reads: 'readIndex' }, []),
  createPreset('raft-split', { reads: 'readIndex' }, ISOLATE_LEADER),
  createPreset('bully-split', { reads: 'readIndex' }, ISOLATE_LEADER, {
    algorithm: 'bully',
    initial: { leader: 'n3' },
    params: { pingEveryMs: 200 },
  }),
  createPreset('leader-reads', { reads: 'leader' }, ISOLATE_LEADER),
  createPreset('lease', { reads: 'lease' }, ISOLATE_LEADER),
  createPreset(
    'lease-drift',
    { reads: 'lease', clients: 12, everyMs: 200, readRatio: 0.75 },
    [
      // This fault is timed to occur just after n1 has renewed its lease.
      {
        atMs: 1620,
        do: 'partition',
        groups: [['n1', 'u1', 'u2', 'u3', 'u4', 'u5', 'u6'], ['rest']],
      },
      { atMs: 4000, do: 'heal' },
    ],
    { seed: '4', clocks: { n1: { ppm: -500_000 } } },
  ),
  createPreset('bottleneck', { reads: 'leader', ...HEAVY_READ_LOAD }, [], { nodes: 5 }),
  createPreset('relieved', { reads: 'local', ...HEAVY_READ_LOAD }, [], { nodes: 5 }),
  createPreset('local', { reads: 'local' }, [], {
    network: { delayMs: [5, 10], links: { 'n1>n3': { delayMs: 120 } } },
  }),
];
