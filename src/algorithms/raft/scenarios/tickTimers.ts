/** Scenarios with tick-based timers. */
import type { PresetTable } from '../../../sdk/presetTable';

export const tickTimerScenarios: PresetTable = {
  ticks: {
    title: 'Tick-based timers',
    watch:
      'Timers count 100 ms ticks, which are not synchronized between nodes, and a timeout can take only three values. As a result, two of the four followers time out within a few milliseconds of each other more often than they would with continuous timers. The vote splits, and the next election produces a leader.',
    scenario: {
      algorithm: 'raft',
      nodes: 5,
      seed: '9',
      params: { electionTimeoutMs: [300, 600], heartbeatMs: 100, tickMs: 100 },
      network: { delayMs: [20, 40] },
      initial: { leader: 'n1' },
      commands: [{ atMs: 1000, do: 'crash', node: 'n1' }],
    },
  },
};
