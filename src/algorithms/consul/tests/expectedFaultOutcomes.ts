/**
 * The outcomes that theory predicts for Consul under each fault, and the reasons why some
 * experiments differ.
 */
import type {
  ExpectedFaultResults,
  UnexpectedResultExplanation,
} from '../../../tests/fault-table/expectedResults';

export const expected: readonly ExpectedFaultResults[] = [
  // The service decides who leads, but what its clients believe depends on clocks and pauses.
  ['consul', 'H, H, H, H, H, H, H ?, H ?, H ?, V, H, V, H, X'],
];

export const reasons: readonly UnexpectedResultExplanation[] = [
  {
    columns: 'consul',
    row: 'drift-beyond',
    why: 'The leader is partitioned only from the other candidates, which it never contacts, so it keeps renewing its session. If it is also partitioned from the server, split brain occurs (see the scenario “Slow clock”).',
  },
];
