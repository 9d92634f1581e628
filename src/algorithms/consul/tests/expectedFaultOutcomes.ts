/** What theory lets one expect of elections on Consul under each fault, and why some cells come out otherwise. */
import type { Expected, Reason } from '../../../tests/fault-table/expected';

export const expected: readonly Expected[] = [
  // A service decides who may lead; what its clients believe rests on clocks and pauses.
  ['consul', 'H, H, H, H, H, H, H ?, H ?, H ?, V, H, V, H, X'],
];

export const reasons: readonly Reason[] = [
  {
    columns: 'consul',
    row: 'drift-beyond',
    why: 'The leader is partitioned only from the other candidates, which it never contacts, so it keeps renewing its session. If it is also partitioned from the server, split brain occurs (see the scenario “Slow clock”).',
  },
];
