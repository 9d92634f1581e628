/** The outcome that theory predicts for Raft under each fault. */
import type { ExpectedFaultResults } from '../../../tests/fault-table/expectedResults';

export const expected: readonly ExpectedFaultResults[] = [
  // Raft's safety depends only on disks, never on timing, because decisions need a majority and
  // terms expose stale messages.
  ['raft', 'H, H S, H, V, H, H, H S, H, H S, H, H, H, H, H, X'],
];
