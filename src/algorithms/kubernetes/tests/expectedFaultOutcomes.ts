/** The outcome that theory predicts for Kubernetes leader election under each fault. */
import type { ExpectedFaultResults } from '../../../tests/fault-table/expectedResults';

export const expected: readonly ExpectedFaultResults[] = [
  // One expected outcome per fault type. The API server decides who holds the lease, but clock
  // errors and pauses can make a candidate wrongly believe that it leads.
  ['kubernetes', 'H, H, H, H, H, H, H ?, H ?, H ?, V, H, V, H, H, X'],
];
