/**
 * Golden scenarios with faults specific to Kubernetes: lost and released leases, and an API server
 * outage.
 */
import type { GoldenScenarioTemplate } from '../../../tests/golden/clusterScenarios';

export const goldenScenarios: readonly GoldenScenarioTemplate[] = [
  {
    name: 'default timeouts, two leader failures and a resignation',
    nodes: 4,
    seed: '121',
    commands: [
      { atMs: 20_000, do: 'crash', node: 'leader' },
      { atMs: 50_000, do: 'restart', node: 'crashed' },
      { atMs: 60_000, do: 'act', node: 'leader', action: 'release' },
      { atMs: 80_000, do: 'partition', groups: [['leader'], ['rest']] },
      { atMs: 110_000, do: 'heal' },
    ],
    untilMs: 130_000,
  },
  {
    name: 'slow disks, loss and duplication, clock drift, API server outage',
    nodes: 5,
    seed: '122',
    disk: { writeMs: [1, 6] },
    network: { delayMs: [2, 60], loss: 0.1, duplicate: 0.1 },
    clocks: { n1: { ppm: 20_000 }, n2: { ppm: -300_000, offsetMs: 500 }, s1: { ppm: -15_000 } },
    params: { leaseDurationMs: 3000, renewDeadlineMs: 2000, retryPeriodMs: 200 },
    commands: [
      { atMs: 2000, do: 'pause', node: 'leader', forMs: 2500, resumeFirst: 'messages' },
      { atMs: 6000, do: 'crash', node: 's1' },
      { atMs: 8000, do: 'restart', node: 's1' },
      { atMs: 10_000, do: 'timeout', node: ['n3', 'n4'] },
      { atMs: 11_000, do: 'clock', node: 'n3', ppm: 0, jumpMs: 900 },
    ],
    untilMs: 15_000,
  },
];
