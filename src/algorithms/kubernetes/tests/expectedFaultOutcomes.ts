/** What theory lets one expect of the Kubernetes leader election under each fault, and why some cells come out otherwise. */
import type { Expected, Reason } from '../../../tests/fault-table/expected';

export const expected: readonly Expected[] = [
  // A service decides who may lead; what its clients believe rests on clocks and pauses.
  ['kubernetes', 'H, H, H, H, H, H, H ?, H ?, H ?, V, H, V, H, X'],
];

export const reasons: readonly Reason[] = [
  {
    columns: 'kubernetes',
    row: 'drift-beyond',
    why: 'The leader is partitioned only from the other candidates, which it never talks to, so it keeps renewing its lease. If it also loses the API server, split brain occurs (see the scenario “Slow clock”).',
  },
];
