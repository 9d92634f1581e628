/**
 * Golden scenarios for Consul, covering sessions, the lock, and crashes of both the elected leader
 * and the Raft leader.
 */
import type { GoldenScenarioTemplate } from '../../../tests/golden/clusterScenarios';

const SHORT_TIMEOUTS = {
  ttlMs: 1000,
  lockDelayMs: 600,
  retryMs: 200,
  electionTimeoutMs: [150, 300],
  heartbeatMs: 50,
} as const;

export const goldenScenarios: readonly GoldenScenarioTemplate[] = [
  {
    name: 'default timeouts, one server, leader failure and resignation',
    nodes: 3,
    seed: '131',
    commands: [
      { atMs: 20_000, do: 'crash', node: 'leader' },
      { atMs: 75_000, do: 'restart', node: 'crashed' },
      { atMs: 80_000, do: 'act', node: 'leader', action: 'release' },
      { atMs: 85_000, do: 'crash', node: 's1' },
    ],
    untilMs: 90_000,
  },
  {
    name: 'three servers, slow disks, loss and duplication, leader and Raft leader failures',
    nodes: 4,
    seed: '132',
    disk: { writeMs: [1, 6] },
    network: { delayMs: [2, 20], loss: 0.05, duplicate: 0.1 },
    params: { ...SHORT_TIMEOUTS, replicas: 3, preVote: true },
    commands: [
      { atMs: 2000, do: 'crash', node: 'store-leader' },
      { atMs: 3000, do: 'crash', node: 'leader' },
      { atMs: 4000, do: 'restart', node: ['s1', 's2', 's3', 'n1', 'n2', 'n3', 'n4'] },
      { atMs: 7000, do: 'partition', groups: [['store-leader', 'leader'], ['rest']] },
      { atMs: 9000, do: 'heal' },
    ],
    untilMs: 11_000,
  },
  {
    name: 'keys deleted with their sessions, clock drift, long pause',
    nodes: 3,
    seed: '133',
    clocks: { n1: { ppm: 20_000 }, n2: { ppm: -300_000 }, s1: { ppm: 150_000, offsetMs: -500 } },
    params: { ...SHORT_TIMEOUTS, behavior: 'delete', careful: true },
    commands: [
      { atMs: 2000, do: 'act', node: 'leader', action: 'destroy' },
      { atMs: 5000, do: 'pause', node: 'leader', forMs: 3500 },
      { atMs: 9500, do: 'clock', node: 's1', ppm: 0, jumpMs: 700 },
    ],
    untilMs: 12_000,
  },
];
