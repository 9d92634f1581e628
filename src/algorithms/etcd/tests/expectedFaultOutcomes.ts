/** The outcomes that theory predicts for etcd under each fault. */
import type { ExpectedFaultResults } from '../../../tests/fault-table/expectedResults';

export const expected: readonly ExpectedFaultResults[] = [
  // One expected outcome per fault type. etcd decides who leads, but pauses and clock drift can
  // make a client wrongly believe that it leads. Clock jumps do not matter, because leases use a
  // monotonic clock.
  // Without `careful`, a leader that cannot reach the server keeps acting beside its successor.
  ['etcd', 'H, H, H, H, H, H, H ?, V, H ?, V, H, V, H, H, X'],
];
