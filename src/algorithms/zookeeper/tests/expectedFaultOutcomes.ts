/** The outcomes that theory predicts for the ZooKeeper recipe under each fault. */
import type { ExpectedFaultResults } from '../../../tests/fault-table/expectedResults';

export const expected: readonly ExpectedFaultResults[] = [
  // Candidates are only clients of the service, so crashed candidates do not affect any quorum.
  // A partition or packet loss disconnects the leader, which keeps acting unless `careful` is on.
  // Clock jumps have no effect because no node reads the wall clock by default.
  ['zookeeper', 'H, H, H, H, V, H, H ?, V, H ?, V, H, V, H, H, X'],
];
