/** The outcomes that theory predicts for ZooKeeper FLE under each fault. */
import type { Expected } from '../../../tests/fault-table/expected';

export const expected: readonly Expected[] = [
  ['zookeeper-fle', 'H, H S, H, V, H, H, H ?, H, H ?, H, H, H, H, X'],
];
