/**
 * An algorithm's checkers must not mistake a workload's steps on the same node for the algorithm's.
 */
import { describe, expect, it } from 'vitest';
import { runScenarioAndSummarize } from './testing/runAndSummarize';
import { listSeeds } from '../lib/testing/testDepth';

/**
 * Builds a scenario in which the lease holder pauses past the end of its lease while it is writing
 * the register's value to disk.
 */
function createPausedHolderScenario(seed: string): object {
  return {
    v: 2,
    algorithm: 'kubernetes',
    nodes: 3,
    seed,
    disk: { writeMs: [20, 30] },
    params: { leaseDurationMs: 3000, renewDeadlineMs: 2000, retryPeriodMs: 200 },
    workload: { kind: 'register', clients: 6, everyMs: 60, reads: 'leader', readRatio: 0.1 },
    commands: [{ atMs: 2000, do: 'pause', node: 'leader', forMs: 1800 }],
    untilMs: 4500,
  };
}

describe('an algorithm’s checkers under a workload', () => {
  it('ignore the completion of a disk write that the workload started', async () => {
    for (const seed of listSeeds(2).map(String)) {
      const { properties } = await runScenarioAndSummarize(createPausedHolderScenario(seed));
      expect(properties.filter(({ verdict }) => verdict === 'bug')).toEqual([]);
    }
  });
});
