/** What theory lets one expect of Raft under each fault. */
import type { Expected } from '../../../tests/fault-table/expected';

export const expected: readonly Expected[] = [
  // A majority decides, and terms tell old from new: safety never depends on time, only on disks.
  ['raft', 'H, H S, H, V, H, H, H S, H, H S, H, H, H, H, X'],
];
