/**
 * Golden scenarios for the register: several read modes, and writes on both sides of a partition.
 */
import type { GoldenScenarioTemplate } from '../../../tests/golden/clusterScenarios';

export const goldenScenarios: readonly GoldenScenarioTemplate[] = [
  ...(['readIndex', 'lease'] as const).map((reads, index): GoldenScenarioTemplate => ({
    name: `${reads}, leader isolation and pause`,
    algorithm: 'raft',
    nodes: 3,
    seed: `42${index + 1}`,
    disk: { writeMs: [0, 4] },
    workload: { kind: 'register', reads },
    commands: [
      { atMs: 1000, do: 'partition', groups: [['leader', 'u1'], ['rest']] },
      { atMs: 2200, do: 'heal' },
      { atMs: 2600, do: 'pause', node: 'leader', forMs: 700 },
    ],
    untilMs: 4000,
  })),
  {
    name: 'writes on both sides of a partition, then heal',
    algorithm: 'bully',
    nodes: 4,
    seed: '423',
    network: { delayMs: [2, 15], loss: 0.03 },
    workload: { kind: 'register', reads: 'local', clients: 4, readRatio: 0.6 },
    commands: [
      { atMs: 1000, do: 'partition', groups: [['n1', 'n2', 'u1', 'u2'], ['rest']] },
      { atMs: 2500, do: 'heal' },
    ],
    untilMs: 4000,
  },
];
