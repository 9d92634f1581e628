/** The outcome that theory predicts for Raft under each fault. */
import type { ExpectedFaultResults } from '../../../tests/fault-table/expectedResults';

export const expected: readonly ExpectedFaultResults[] = [
  // Majorities make decisions and terms identify stale messages, so safety depends only on disks
  // and never on timing.
  ['raft', 'H, H S, H, V, H, H, H S, H, H S, H, H, H, H, X'],
];
