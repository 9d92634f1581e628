/**
 * The outcome that theory predicts for the ring elections under each fault, and the reasons why
 * some observed outcomes differ.
 */
import type {
  ExpectedFaultResults,
  UnexpectedResultExplanation,
} from '../../../tests/fault-table/expectedResults';

export const expected: readonly ExpectedFaultResults[] = [
  // A ring that cannot skip crashed nodes stalls, but never has split brain.
  ['ring', 'H S, H S, H S, H, H S, V, H, H S, H S, H, H, H S, H, H, X'],
  // A ring that skips suspected nodes can split into two rings.
  ['ring list', 'H, H, H, H, V, H, V, V, V, V, H, V, H, H, X'],
  ['ring highest-id', 'H, H, H, H, V, H, V, V, V, V, H, V, H, H, X'],
];

export const reasons: readonly UnexpectedResultExplanation[] = [
  {
    columns: 'ring',
    row: 'crash-restart',
    why: 'The restarted node closes the gap in the ring and immediately starts an election.',
  },
  {
    columns: 'ring',
    row: 'disk-lost',
    why: 'The coordinator stays down, so the ring remains broken. The contents of the disks are irrelevant.',
  },
  {
    columns: 'ring',
    row: 'duplicate',
    why: 'A violation is possible but rare. For an ID to circulate forever, its owner must crash while two copies are in flight.',
  },
  {
    columns: 'ring',
    row: 'delay',
    why: 'The election is slow but correct. It takes so many message delays that it does not finish before the run ends.',
  },
  {
    columns: 'ring list',
    row: 'one-way',
    why: 'The other nodes skip the node they cannot reach, so that node never learns of an election that it could win.',
  },
];
