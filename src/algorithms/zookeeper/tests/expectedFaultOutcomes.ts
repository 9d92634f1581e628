/** What theory lets one expect of elections on ZooKeeper under each fault, and why some cells come out otherwise. */
import type { Expected, Reason } from '../../../tests/fault-table/expected';

export const expected: readonly Expected[] = [
  // Sessions of a service: candidates are its clients, so that those of them that are down are missed by nobody. Where
  // packets are lost a leader is disconnected now and then, and is not careful unless it is told to be. Clocks that
  // jump are read by nobody.
  ['zookeeper', 'H, H, H, H, V, H, H ?, H ?, H ?, V, H, V, H, X'],
];

export const reasons: readonly Reason[] = [
  {
    columns: 'zookeeper',
    row: 'drift-beyond',
    why: 'A tick is one third of the session timeout, and sessions expire only on a tick boundary. That extra wait is enough to cover the slow clock. With shorter ticks it is not (see the scenario “Slow clock”).',
  },
];
