/** What docs/cost.md measures: users of one value, and who may answer their reads. */
import type { Scenario } from '../../../scenario/types';

/** Who answers reads, with the name of the line. */
export const WAYS = [
  { reads: 'leader', name: 'Leader serves all reads' },
  { reads: 'local', name: 'Any server serves reads' },
] as const;

export type Way = (typeof WAYS)[number];

/** Five servers, each busy for 8 ms with a request; nine of ten are reads. */
export function scenarioOf({ reads }: Way): Scenario {
  return {
    v: 2,
    algorithm: 'raft',
    nodes: 5,
    initial: { leader: 'n1' },
    network: { delayMs: [5, 10] },
    workload: { kind: 'register', reads, readRatio: 0.9, workMs: 8 },
    untilMs: 10_000,
  };
}
