/** Golden scenarios for payments: fencing and idempotency keys on Raft, Bully and etcd. */
import type { GoldenScenarioTemplate } from '../../../tests/golden/clusterScenarios';

export const goldenScenarios: readonly GoldenScenarioTemplate[] = [
  {
    name: 'fencing at the bank, pause and crash',
    algorithm: 'raft',
    nodes: 3,
    seed: '401',
    disk: { writeMs: [1, 5] },
    network: { delayMs: [2, 15], loss: 0.03, duplicate: 0.05 },
    workload: { kind: 'payments', customers: 3, fence: 'bank' },
    commands: [
      { atMs: 900, do: 'pause', node: 'leader', forMs: 800, resumeFirst: 'messages' },
      { atMs: 1900, do: 'crash', node: 'b1' },
      { atMs: 2200, do: 'restart', node: 'b1' },
      { atMs: 2400, do: 'crash', node: 'leader' },
    ],
    untilMs: 3500,
  },
  {
    name: 'split brain with idempotency keys and database fencing',
    algorithm: 'bully',
    nodes: 4,
    seed: '402',
    workload: { kind: 'payments', fence: 'database', idempotency: true, everyMs: 120 },
    commands: [
      { atMs: 1000, do: 'partition', groups: [['n1', 'n2', 'u1'], ['rest']] },
      { atMs: 2500, do: 'heal' },
    ],
    untilMs: 3500,
  },
  {
    name: 'lease expires during a pause',
    algorithm: 'etcd',
    nodes: 3,
    seed: '403',
    params: { ttlMs: 3000, keepAliveMs: 800, replicas: 3 },
    workload: { kind: 'payments', customers: 1, workMs: 400, fence: 'bank' },
    commands: [{ atMs: 3000, do: 'pause', node: 'leader', forMs: 5000 }],
    untilMs: 9000,
  },
];
