/** What theory lets one expect of ZooKeeper's Fast Leader Election under each fault. */
import type { Expected } from '../../../tests/fault-table/expected';

export const expected: readonly Expected[] = [
  ['zookeeper-fle', 'H, H S, H, V, H, H, H ?, H, H ?, H, H, H, H, X'],
];
