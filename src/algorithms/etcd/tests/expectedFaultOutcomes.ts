/** What theory lets one expect of elections on etcd under each fault, and why some cells come out otherwise. */
import type { Expected, Reason } from '../../../tests/fault-table/expected';

export const expected: readonly Expected[] = [
  // A service decides who may lead; what its clients believe rests on pauses and on the rate of clocks. What clocks
  // show plays no part: leases end by one that never jumps.
  ['etcd', 'H, H, H, H, H, H, H ?, H ?, H ?, V, H, V, H, X'],
];

export const reasons: readonly Reason[] = [
  {
    columns: 'etcd',
    row: 'drift-beyond',
    why: 'The leader is partitioned only from the other candidates, which it never contacts, so it keeps renewing its lease. If it is also partitioned from etcd, split brain occurs.',
  },
];
