/**
 * Fault experiments for the register on Raft and Bully: a partition costs either availability or
 * consistency.
 */
import type { Scenario } from '../../../scenario/types';
import { computeMetrics } from '../metrics';
import type { PropertyCheckedRun } from '../../../fuzz/propertyCheckedRun';
import { defineFaultExperiments } from '../../../fuzz/coverage/defineFaultExperiments';

function hasStaleRead({ kernel }: PropertyCheckedRun): boolean {
  return (computeMetrics(kernel.view)['staleReads'] ?? 0) > 0;
}

function createPartitionScenario(
  seed: string,
  rest: Pick<Scenario, 'algorithm' | 'workload' | 'params'>,
): Scenario {
  const leader = rest.algorithm === 'bully' ? 'n3' : 'n1';
  return {
    v: 2,
    nodes: 3,
    seed,
    untilMs: 4000,
    network: { delayMs: [5, 10] },
    initial: { leader },
    ...rest,
    commands: [
      { atMs: [1000, 1200], do: 'partition', groups: [[leader, 'u1', 'u2'], ['rest']] },
      { atMs: 3000, do: 'heal' },
    ],
  };
}

export const faultExperiments = defineFaultExperiments('register', [], {
  'leader-reads': {
    what: 'A user reads a stale value from a leader that has been replaced.',
    fault: 'the isolated leader answers reads on its own (control: it contacts a majority first)',
    mayViolate: ['REG1'],
    scenario: (seed, isFaulty) =>
      createPartitionScenario(seed, {
        algorithm: 'raft',
        workload: {
          kind: 'register',
          clients: 6,
          readRatio: 0.8,
          reads: isFaulty ? 'leader' : 'readIndex',
        },
      }),
    showsEffect: hasStaleRead,
  },
  'no-majority': {
    what: 'Users on the two sides of a partition read different values.',
    fault: 'a Bully cluster is partitioned (control: no partition)',
    mayViolate: ['REG1'],
    scenario: (seed, isFaulty) => {
      const scenario = createPartitionScenario(seed, {
        algorithm: 'bully',
        params: { pingEveryMs: 200 },
        workload: { kind: 'register', clients: 6, reads: 'leader' },
      });
      return isFaulty ? scenario : { ...scenario, commands: [] };
    },
    showsEffect: hasStaleRead,
  },
});
