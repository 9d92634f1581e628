/**
 * The outcomes that theory predicts for etcd under each fault, and the reasons why some experiments
 * differ.
 */
import type {
  ExpectedFaultResults,
  UnexpectedResultExplanation,
} from '../../../tests/fault-table/expectedResults';

export const expected: readonly ExpectedFaultResults[] = [
  // One expected outcome per fault type. etcd decides who leads, but pauses and clock drift can
  // make a client wrongly believe that it leads. Clock jumps do not matter, because leases use a
  // monotonic clock.
  ['etcd', 'H, H, H, H, H, H, H ?, H ?, H ?, V, H, V, H, X'],
];

export const reasons: readonly UnexpectedResultExplanation[] = [
  {
    columns: 'etcd',
    row: 'drift-beyond',
    why: 'The leader is partitioned only from the other candidates, which it never contacts, so it keeps renewing its lease. If it is also partitioned from etcd, split brain occurs.',
  },
];
