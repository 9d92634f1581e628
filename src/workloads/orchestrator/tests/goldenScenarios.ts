/** Golden scenarios for the orchestrator, in which both API servers and their workers fail. */
import type { GoldenScenarioTemplate } from '../../../tests/golden/clusterScenarios';

export const goldenScenarios: readonly GoldenScenarioTemplate[] = [
  {
    name: 'worker and server crashes, clock drift',
    algorithm: 'raft',
    nodes: 5,
    seed: '411',
    clocks: { n2: { ppm: 100_000 }, n4: { ppm: -100_000, offsetMs: 300 } },
    network: { delayMs: [2, 20], loss: 0.05 },
    workload: { kind: 'orchestrator', apis: 5, workers: 3 },
    commands: [
      { atMs: 800, do: 'crash', node: ['leader', 'a1', 'a5'] },
      { atMs: 2000, do: 'cut', from: 'n3', to: ['a3', 'n1'] },
      { atMs: 3000, do: 'crash', node: 'leader' },
    ],
    untilMs: 5000,
  },
  {
    name: 'lease holder fails',
    algorithm: 'kubernetes',
    nodes: 3,
    seed: '412',
    params: { leaseDurationMs: 3000, renewDeadlineMs: 2000, retryPeriodMs: 200 },
    workload: { kind: 'orchestrator', apis: 3, spawnMs: 700 },
    commands: [{ atMs: 2000, do: 'crash', node: ['leader', 'a1', 'a2'] }],
    untilMs: 7000,
  },
];
