/** What theory lets one expect of Bully under each fault, and why some cells come out otherwise. */
import type { Expected, Reason } from '../../../tests/fault-table/expected';

export const expected: readonly Expected[] = [
  // Silence is proof of death: everything that makes a live node silent makes two leaders.
  ['bully textbook', 'H, H, B, H, V, V, V, V, V, V, H, V, H, X'],
  // The same, but nobody leads before all others have stopped, and links neither double nor reorder.
  ['bully garcia-molina', 'H, H, H, H, V, H, V, V, V, V, H, V, H, X'],
];

export const reasons: readonly Reason[] = [
  {
    columns: 'bully textbook',
    row: 'duplicate',
    why: 'A violation is possible but rare. It requires a COORDINATOR message to be overtaken just as a higher node restarts (see the scenario “Late COORDINATOR message”).',
  },
];
