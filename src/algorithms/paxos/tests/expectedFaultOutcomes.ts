/**
 * The outcomes that theory predicts for Paxos under each fault, and the reasons why some
 * experiments differ.
 */
import type {
  ExpectedFaultResults,
  UnexpectedResultExplanation,
} from '../../../tests/fault-table/expectedResults';

export const expected: readonly ExpectedFaultResults[] = [
  ['paxos', 'H ?, H S, H ?, V ?, H ?, H ?, H ?, H ?, H ?, H ?, H ?, H ?, H ?, H, X'],
  // Clock drift can make a node believe that it still holds an expired lease. Partitions are safe,
  // because the holder gives up the lease on its own timer.
  ['paxos lease', 'H, H S, H, V, H, H, V ?, H ?, V ?, V, H, V, H, H, X'],
];

export const reasons: readonly UnexpectedResultExplanation[] = [
  {
    columns: 'paxos lease',
    row: 'delay',
    why: 'Acquiring the lease takes four message delays, and the timer starts after the second, so the lease expires before it is acquired.',
  },
  {
    columns: 'paxos lease',
    row: 'one-way',
    why: 'A node that cannot receive messages gets no promises, and the leaseholder keeps its majority.',
  },
];
