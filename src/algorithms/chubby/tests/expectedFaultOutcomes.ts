/** What theory lets one expect of Chubby under each fault, and why some cells come out otherwise. */
import type { Expected, Reason } from '../../../tests/fault-table/expected';

export const expected: readonly Expected[] = [
  // What a holder believes rests on clock rates; whoever keeps its own deadline is safe against cuts.
  ['chubby', 'H, H S, H, V, H, H, V ?, H ?, V ?, V, H, V, H, X'],
];

export const reasons: readonly Reason[] = [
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
