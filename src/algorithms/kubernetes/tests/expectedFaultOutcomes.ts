/**
 * The outcome that theory predicts for Kubernetes leader election under each fault, and the reasons
 * why some experiments differ.
 */
import type {
  ExpectedFaultResults,
  UnexpectedResultExplanation,
} from '../../../tests/fault-table/expectedResults';

export const expected: readonly ExpectedFaultResults[] = [
  // One expected outcome per fault type. The API server decides who holds the lease, but clock
  // errors and pauses can make a candidate wrongly believe that it leads.
  ['kubernetes', 'H, H, H, H, H, H, H ?, H ?, H ?, V, H, V, H, X'],
];

export const reasons: readonly UnexpectedResultExplanation[] = [
  {
    columns: 'kubernetes',
    row: 'drift-beyond',
    why: 'The leader is partitioned only from the other candidates, which it never talks to, so it keeps renewing its lease. If it also loses the API server, split brain occurs (see the scenario “Slow clock”).',
  },
];
