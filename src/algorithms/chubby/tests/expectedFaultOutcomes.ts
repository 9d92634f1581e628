/**
 * The outcomes that theory predicts for Chubby under each fault, and the reasons why some results
 * differ.
 */
import type {
  ExpectedFaultResults,
  UnexpectedResultExplanation,
} from '../../../tests/fault-table/expectedResults';

const COLUMNS = ['chubby-voting', 'chubby'];

// One expected outcome per fault type. Clock drift can mislead a lease holder. A partition
// cannot, because the holder enforces its own deadline.
export const expected: readonly ExpectedFaultResults[] = COLUMNS.map((columns) => [
  columns,
  'H, H S, H, V, H, H, V ?, H ?, V ?, V, H, V, H, H, X',
]);

export const reasons: readonly UnexpectedResultExplanation[] = COLUMNS.flatMap((columns) => [
  {
    columns,
    row: 'delay',
    why: 'Renewals arrive after the lease has expired, so each master steps down and there is rarely a master.',
  },
  {
    columns,
    row: 'one-way',
    why: 'A replica that cannot receive messages gets no votes, and the master keeps its majority.',
  },
  {
    columns,
    row: 'pause',
    why: 'The paused master believes it still holds the lease, but the lease has expired by its own clock. It serves no requests under that lease, so the property holds.',
  },
]);
