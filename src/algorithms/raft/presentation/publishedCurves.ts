/** The measurements of the Raft paper that a parameter sweep is compared with. */
import type { PublishedCurve } from '../../../engine/protocol';

export const publishedCurves: readonly PublishedCurve[] = [
  {
    param: 'electionTimeoutMs',
    measure: 'outageMs',
    scenarioId: 'raft/published-downtime',
    source: 'Figure 16 of the extended Raft paper',
    // The upper graph, read from `leaderelection/benchmarks-randomness.svg` in
    // github.com/ongardie/dissertation (1,000 crashes each).
    points: [
      { at: [150, 151], value: 1199 },
      { at: [150, 155], value: 287 },
      { at: [150, 175], value: 141 },
      { at: [150, 200], value: 147 },
      { at: [150, 300], value: 171 },
    ],
  },
];
