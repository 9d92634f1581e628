/**
 * Golden scenarios for etcd, covering leases, the queue, and failures of both clients and servers.
 */
import type { GoldenScenarioTemplate } from '../../../tests/golden/clusterScenarios';

const SHORT_LEASES = { ttlMs: 3000, keepAliveMs: 800 };

export const goldenScenarios: readonly GoldenScenarioTemplate[] = [
  {
    name: 'default timeouts, one replica',
    nodes: 4,
    seed: '301',
    commands: [
      { atMs: 20_000, do: 'crash', node: 'leader' },
      { atMs: 50_000, do: 'act', node: 'leader', action: 'resign' },
      { atMs: 90_000, do: 'crash', node: 's1' },
      { atMs: 92_000, do: 'restart', node: ['s1', 'crashed'] },
    ],
    untilMs: 130_000,
  },
  {
    name: 'three replicas, slow disks, loss and duplication',
    nodes: 3,
    seed: '302',
    disk: { writeMs: [1, 6] },
    network: { delayMs: [2, 30], loss: 0.05, duplicate: 0.1 },
    params: { ...SHORT_LEASES, replicas: 3 },
    commands: [
      { atMs: 4000, do: 'crash', node: 'store-leader' },
      { atMs: 6500, do: 'restart', node: 'crashed' },
      { atMs: 8000, do: 'pause', node: 'leader', forMs: 4500, resumeFirst: 'messages' },
      { atMs: 13_500, do: 'act', node: 'leader', action: 'campaign', args: 'word' },
    ],
    untilMs: 16_000,
  },
  {
    name: 'five replicas, partitions, clock faults and manual actions',
    nodes: 3,
    seed: '303',
    params: {
      ...SHORT_LEASES,
      replicas: 5,
      tickMs: null,
      careful: true,
      checkKey: true,
      wallClock: true,
    },
    clocks: { n1: { ppm: 20_000 }, s2: { ppm: -100_000 }, n2: { ppm: 15_000, offsetMs: -500 } },
    commands: [
      { atMs: 3000, do: 'partition', groups: [['store-leader', 'n1'], ['rest']] },
      { atMs: 3200, do: 'act', node: ['n1', 'n2', 'n3'], action: 'close' },
      { atMs: 7000, do: 'heal' },
      { atMs: 8000, do: 'timeout', node: 's3' },
      { atMs: 8500, do: 'timeout', node: 'n2', timer: 'leaseEnd' },
      { atMs: 9000, do: 'clock', node: 's1', ppm: 0, jumpMs: 900 },
    ],
    untilMs: 12_000,
  },
  {
    name: 'single key, three running replicas, loss and reads',
    nodes: 4,
    seed: '304',
    disk: { writeMs: [1, 6] },
    network: { delayMs: [2, 30], loss: 0.05, duplicate: 0.1 },
    params: { ...SHORT_LEASES, variant: 'single-key', replicas: 3, serversReady: true },
    commands: [
      { atMs: 1000, do: 'crash', node: 'leader' },
      { atMs: 1500, do: 'restart', node: 'crashed' },
      { atMs: 5000, do: 'crash', node: 'store-leader' },
      { atMs: 8000, do: 'act', node: 'leader', action: 'resign' },
      { atMs: 9000, do: 'act', node: 'n2', action: 'read' },
    ],
    untilMs: 11_000,
  },
];
