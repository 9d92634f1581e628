/**
 * The outcomes that theory predicts for Chubby under each fault, and the reasons why some results
 * differ.
 */
import type {
  ExpectedFaultResults,
  UnexpectedResultExplanation,
} from '../../../tests/fault-table/expectedResults';

export const expected: readonly ExpectedFaultResults[] = [
  // A leaseholder's belief depends on clock rates. A holder that enforces its own deadline is safe
  // during partitions.
  ['chubby', 'H, H S, H, V, H, H, V ?, H ?, V ?, V, H, V, H, X'],
];

export const reasons: readonly UnexpectedResultExplanation[] = [
  {
    columns: 'chubby',
    row: 'delay',
    why: 'Renewals arrive after the lease has expired, so each master steps down and there is rarely a master.',
  },
  {
    columns: 'chubby',
    row: 'one-way',
    why: 'A replica that cannot receive messages gets no votes, and the master keeps its majority.',
  },
  {
    columns: 'chubby',
    row: 'pause',
    why: 'The paused master believes it still holds the lease, but the lease has expired by its own clock. It serves no requests under that lease, so the property holds.',
  },
];
