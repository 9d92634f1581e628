/**
 * The outcomes that theory predicts for Consul under each fault, and the reasons why some
 * experiments differ.
 */
import type {
  ExpectedFaultResults,
  UnexpectedResultExplanation,
} from '../../../tests/fault-table/expectedResults';

export const expected: readonly ExpectedFaultResults[] = [
  // One expected outcome per fault type. Consul decides who leads, but clock errors and pauses can
  // make a client wrongly believe that it leads.
  ['consul', 'H, H, H, H, H, H, H ?, H ?, H ?, V, H, V, H, X'],
];

export const reasons: readonly UnexpectedResultExplanation[] = [
  {
    columns: 'consul',
    row: 'drift-beyond',
    why: 'The leader is partitioned only from the other candidates, which it never contacts, so it keeps renewing its session. If it is also partitioned from the server, split brain occurs (see the scenario “Slow clock”).',
  },
];
