/**
 * The rows of the fault table. Each fault class is expressed as commands that work for any
 * algorithm, scaled to its timeouts.
 */
import type { NodeId } from '../engine/protocol';
import type { Command, Network, Scenario } from '../scenario/types';

/** The state of the stable cluster that a fault is injected into. */
export interface Quiet {
  /** The current leader. `others` are the remaining four nodes, in list order. */
  readonly leader: NodeId;
  readonly others: readonly NodeId[];
  /** The time at which the fault begins. */
  readonly atMs: number;
  /** The failure detection time, or the longest configured interval if that is longer. */
  readonly unitMs: number;
  /** True if the algorithm accepts client requests. */
  readonly serves: boolean;
  /**
   * True if leadership requires a majority or a grant, rather than agreement within a connected
   * component.
   */
  readonly isBacked: boolean;
}

export interface FaultRow {
  readonly id: string;
  /** The row's label in the table. */
  readonly name: string;
  readonly deed: string;
  readonly disturb: (quiet: Quiet) => readonly Command[];
  /** Invalid scenario fields that validation must reject. Absent if the scenario is valid. */
  readonly refused?: Partial<Scenario>;
}

function row(
  id: string,
  name: string,
  deed: string,
  disturb: FaultRow['disturb'],
  more: Partial<FaultRow> = {},
): FaultRow {
  return { id, name, deed, disturb, ...more };
}

function exact(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}

/** Makes two followers time out, so that elections happen during the fault. */
function stirred({ others, atMs, unitMs }: Quiet): readonly Command[] {
  return [0.7, 1.9].map((units, index) => ({
    atMs: exact(atMs + units * unitMs),
    do: 'timeout',
    node: others[index] ?? 'follower',
  }));
}

/** Changes the network settings and then triggers three elections. */
function network(rules: (quiet: Quiet) => Network): FaultRow['disturb'] {
  return (quiet) => [
    { atMs: quiet.atMs, do: 'set', network: rules(quiet) },
    ...stirred(quiet),
    { atMs: exact(quiet.atMs + 3 * quiet.unitMs), do: 'timeout', node: 'follower' },
  ];
}

/**
 * Combines clock faults with message delays close to the assumed bound. If leadership requires a
 * majority or a grant, the leader is then isolated, so that only its clock can make it step down.
 */
function clocks(set: (quiet: Quiet) => readonly Command[]): FaultRow['disturb'] {
  return (quiet) => [
    { atMs: quiet.atMs, do: 'set', network: { delayMs: [14, 22] } },
    ...set(quiet),
    ...stirred(quiet),
    ...(quiet.isBacked
      ? [
          {
            atMs: exact(quiet.atMs + 2.5 * quiet.unitMs),
            do: 'cut' as const,
            from: quiet.leader,
            to: [...quiet.others],
          },
        ]
      : []),
  ];
}

function drift(ofLeader: number, ofOthers: number): FaultRow['disturb'] {
  return clocks(({ leader, others, atMs }) => [
    { atMs, do: 'clock', node: leader, ppm: ofLeader },
    { atMs, do: 'clock', node: [...others], ppm: ofOthers },
  ]);
}

/**
 * A majority commits an entry and crashes, and two of its nodes lose their disks. With the two
 * partitioned nodes, they form a majority that has never seen the entry. Two more disks are wiped
 * later.
 */
function emptied({ leader, others, atMs, unitMs, serves, isBacked }: Quiet): readonly Command[] {
  const [a = '', b = '', c = '', d = ''] = others;
  const at = (units: number): number => exact(atMs + units * unitMs);
  const apart: Command = {
    atMs,
    do: 'partition',
    groups: [
      [leader, a, b],
      [c, d],
    ],
  };
  const put: Command = { atMs: at(0.2), do: 'request', node: leader, op: { put: ['x', 'kept'] } };
  return [
    // The partition matters only if leadership requires a majority or a grant.
    ...(isBacked ? [apart] : []),
    ...(serves ? [put] : []),
    { atMs: at(1), do: 'crash', node: [leader, a, b] },
    { atMs: at(1), do: 'wipe', node: [a, b] },
    ...(isBacked ? [{ atMs: at(1.1), do: 'heal' } as const] : []),
    { atMs: at(1.1), do: 'restart', node: [a, b] },
    { atMs: at(1.2), do: 'timeout', node: a },
    { atMs: at(3), do: 'wipe', node: [a, c, d] },
    { atMs: at(3), do: 'restart', node: [a, c, d] },
    { atMs: at(3.05), do: 'timeout', node: [a, d] },
  ];
}

export const faultRows: readonly FaultRow[] = [
  row(
    'minority-crash',
    'minority crash',
    'the leader and one other node crash (two of five)',
    (quiet) => [
      { atMs: quiet.atMs, do: 'crash', node: [quiet.leader, quiet.others[0] ?? 'any'] },
      { atMs: exact(quiet.atMs + 0.7 * quiet.unitMs), do: 'timeout', node: 'follower' },
    ],
  ),
  row(
    'majority-crash',
    'majority crash',
    'the leader and two other nodes crash (three of five)',
    (quiet) => [
      { atMs: quiet.atMs, do: 'crash', node: [quiet.leader, ...quiet.others.slice(0, 2)] },
      { atMs: exact(quiet.atMs + 0.7 * quiet.unitMs), do: 'timeout', node: 'follower' },
    ],
  ),
  row(
    'crash-restart',
    'crash and restart',
    'the leader crashes and restarts with its disk intact',
    (quiet) => [
      { atMs: quiet.atMs, do: 'crash', node: quiet.leader },
      { atMs: exact(quiet.atMs + 0.7 * quiet.unitMs), do: 'timeout', node: 'follower' },
      { atMs: exact(quiet.atMs + 2.5 * quiet.unitMs), do: 'restart', node: quiet.leader },
    ],
  ),
  row('disk-lost', 'disk loss', 'the disks of a majority of nodes are wiped', emptied),
  row(
    'loss',
    'message loss ≤ 10%',
    '10% of messages are lost over the course of three elections',
    network(() => ({ loss: 0.1 })),
  ),
  row(
    'duplicate',
    'duplication and reordering',
    '30% of messages are duplicated and any message may be reordered, but none arrives late',
    network(() => ({ duplicate: 0.3, delayMs: [1, 20] })),
  ),
  row(
    'delay',
    'delay > timeout',
    'messages take up to 1.5 times the failure detection time to arrive',
    network(({ unitMs }) => ({ delayMs: [exact(unitMs / 20), exact(unitMs * 1.5)] })),
  ),
  row(
    'partition',
    'symmetric partition',
    'the leader and one other node are partitioned from the rest',
    (quiet) => [
      {
        atMs: quiet.atMs,
        do: 'partition',
        groups: [[quiet.leader, quiet.others[0] ?? ''], quiet.others.slice(1)],
      },
      { atMs: exact(quiet.atMs + 0.7 * quiet.unitMs), do: 'timeout', node: quiet.others[1] ?? '' },
    ],
  ),
  row(
    'one-way',
    'one-way partition',
    'one follower can send messages but cannot receive any',
    (quiet) => [
      {
        atMs: quiet.atMs,
        do: 'cut',
        oneWay: true,
        from: [quiet.leader, ...quiet.others.slice(1)],
        to: quiet.others[0] ?? '',
      },
    ],
  ),
  row(
    'pause',
    'pause > timeout or lease',
    'the leader pauses for twice the failure detection time',
    (quiet) => [
      { atMs: quiet.atMs, do: 'pause', node: quiet.leader, forMs: exact(2 * quiet.unitMs) },
      { atMs: exact(quiet.atMs + 0.7 * quiet.unitMs), do: 'timeout', node: quiet.others[1] ?? '' },
    ],
  ),
  row('drift-inside', 'clock drift within bound', 'clock rates differ by 0.1%', drift(-500, 500)),
  row(
    'drift-beyond',
    'clock drift beyond bound',
    'the leader’s clock runs at half speed, and the other clocks run at 1.5 times normal speed',
    drift(-500_000, 500_000),
  ),
  row(
    'jump',
    'clock jump',
    'the leader’s clock jumps backward, and a follower’s clock jumps forward',
    clocks(({ leader, others, atMs, unitMs }) => [
      { atMs, do: 'clock', node: leader, jumpMs: -exact(2 * unitMs) },
      { atMs, do: 'clock', node: others[1] ?? '', jumpMs: exact(2 * unitMs) },
    ]),
  ),
  row('duplicate-ids', 'duplicate IDs', 'two nodes have the same ID', () => [], {
    refused: { nodes: [{ id: 'n1' }, { id: 'n2' }, { id: 'n1' }] },
  }),
];
