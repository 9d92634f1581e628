/** The outcomes that theory predicts for ZooKeeper FLE under each fault. */
import type { ExpectedFaultResults } from '../../../tests/fault-table/expectedResults';

export const expected: readonly ExpectedFaultResults[] = [
  ['zookeeper-fle', 'H, H S, H, V, H, H, H ?, H, H ?, H, H, H, H, H, X'],
];
