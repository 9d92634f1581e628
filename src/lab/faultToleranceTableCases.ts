/**
 * The rows of the table that compares how algorithms tolerate faults. Each fault is expressed as
 * commands that work for any algorithm, scaled to its timeouts.
 */
import type { Command, NodeId } from '../engine/protocol';
import type { NetworkConfig, Scenario } from '../scenario/types';

/** The state of the stable cluster that a fault is injected into. */
export interface ClusterBeforeFault {
  /** The current leader. `others` are the remaining four nodes, in list order. */
  readonly leader: NodeId;
  readonly others: readonly NodeId[];
  /** The servers of a coordination service, through which its candidates elect a leader. */
  readonly servers: readonly NodeId[];
  /** The time at which the fault begins. */
  readonly atMs: number;
  /** The failure detection time, or the longest configured interval if that is longer. */
  readonly unitMs: number;
  /** True if the algorithm accepts client requests. */
  readonly serves: boolean;
  /**
   * True if a leader needs a majority or a grant from a service. False if it only needs the
   * agreement of the nodes that it can reach.
   */
  readonly isBacked: boolean;
}

export interface FaultTableRow {
  readonly id: string;
  /** The row's label in the table. */
  readonly name: string;
  readonly description: string;
  readonly createCommands: (cluster: ClusterBeforeFault) => readonly Command[];
  /** Applied to the algorithms that have these parameters. */
  readonly params?: Scenario['params'];
  /** Invalid scenario fields that validation must reject. Absent if the scenario is valid. */
  readonly refused?: Partial<Scenario>;
}

function createRow(
  id: string,
  name: string,
  description: string,
  disturb: FaultTableRow['createCommands'],
  overrides: Partial<FaultTableRow> = {},
): FaultTableRow {
  return { id, name, description, createCommands: disturb, ...overrides };
}

function roundToMicrosecond(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}

/** Makes two followers time out, so that elections happen during the fault. */
function triggerElections({ others, atMs, unitMs }: ClusterBeforeFault): readonly Command[] {
  return [0.7, 1.9].map((units, index) => ({
    atMs: roundToMicrosecond(atMs + units * unitMs),
    do: 'timeout',
    node: others[index] ?? 'follower',
  }));
}

/** Changes the network settings and then triggers three elections. */
function createNetworkFault(
  rules: (cluster: ClusterBeforeFault) => NetworkConfig,
): FaultTableRow['createCommands'] {
  return (cluster) => [
    { atMs: cluster.atMs, do: 'set', network: rules(cluster) },
    ...triggerElections(cluster),
    {
      atMs: roundToMicrosecond(cluster.atMs + 3 * cluster.unitMs),
      do: 'timeout',
      node: 'follower',
    },
  ];
}

const SLOW_DELAY_MS = [14, 22] as const;

/**
 * Creates a clock fault with message delays close to the assumed bound. If the leader needs a
 * majority or a service's grant, it is also isolated, so that only its own clock can make it step
 * down. A forced election could replace it first, so only the other algorithms get one.
 */
function createClockFault(
  set: (cluster: ClusterBeforeFault) => readonly Command[],
): FaultTableRow['createCommands'] {
  return (cluster) => [
    { atMs: cluster.atMs, do: 'set', network: { delayMs: SLOW_DELAY_MS } },
    ...set(cluster),
    ...(cluster.isBacked
      ? [
          {
            atMs: roundToMicrosecond(cluster.atMs + 2.5 * cluster.unitMs),
            do: 'cut' as const,
            from: cluster.leader,
            to: [...cluster.others, ...cluster.servers],
          },
        ]
      : triggerElections(cluster)),
  ];
}

/** Without `careful`, a service's client outlasts its session whenever it is isolated, whatever its clock does. */
function createClockRow(
  id: string,
  name: string,
  fault: string,
  disturb: FaultTableRow['createCommands'],
): FaultTableRow {
  const description = `${fault}, and messages take ${SLOW_DELAY_MS.join(' to ')} ms. A leader that needs a majority or a service is then isolated, which by itself can leave a stale leader, and “careful” is on where it exists. In the other algorithms, two followers are forced to time out`;
  return createRow(id, name, description, createClockFault(disturb), { params: { careful: true } });
}

function createDriftFault(leaderPpm: number, othersPpm: number): FaultTableRow['createCommands'] {
  return ({ leader, others, atMs }) => [
    { atMs, do: 'clock', node: leader, ppm: leaderPpm },
    { atMs, do: 'clock', node: [...others], ppm: othersPpm },
  ];
}

/**
 * Creates commands that lose a committed entry. A majority commits the entry and crashes, and two
 * of its nodes lose their disks. Those two and the two partitioned nodes then form a majority
 * without the entry. Two more disks are wiped later.
 */
function createDiskLossCommands({
  leader,
  others,
  atMs,
  unitMs,
  serves,
  isBacked,
}: ClusterBeforeFault): readonly Command[] {
  const [a = '', b = '', c = '', d = ''] = others;
  const at = (units: number): number => roundToMicrosecond(atMs + units * unitMs);
  const partition: Command = {
    atMs,
    do: 'partition',
    groups: [
      [leader, a, b],
      [c, d],
    ],
  };
  const put: Command = { atMs: at(0.2), do: 'request', node: leader, op: { put: ['x', 'kept'] } };
  return [
    // Add the partition only if a leader needs a majority or a grant from a service.
    ...(isBacked ? [partition] : []),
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

export const FAULT_TABLE_ROWS: readonly FaultTableRow[] = [
  createRow(
    'minority-crash',
    'minority crash',
    'the leader and one other node crash (two of five), and a follower is forced to time out',
    (cluster) => [
      { atMs: cluster.atMs, do: 'crash', node: [cluster.leader, cluster.others[0] ?? 'any'] },
      {
        atMs: roundToMicrosecond(cluster.atMs + 0.7 * cluster.unitMs),
        do: 'timeout',
        node: 'follower',
      },
    ],
  ),
  createRow(
    'majority-crash',
    'majority crash',
    'the leader and two other nodes crash (three of five), and a follower is forced to time out',
    (cluster) => [
      { atMs: cluster.atMs, do: 'crash', node: [cluster.leader, ...cluster.others.slice(0, 2)] },
      {
        atMs: roundToMicrosecond(cluster.atMs + 0.7 * cluster.unitMs),
        do: 'timeout',
        node: 'follower',
      },
    ],
  ),
  createRow(
    'crash-restart',
    'crash and restart',
    'the leader crashes, a follower is forced to time out, and the leader restarts with its disk intact',
    (cluster) => [
      { atMs: cluster.atMs, do: 'crash', node: cluster.leader },
      {
        atMs: roundToMicrosecond(cluster.atMs + 0.7 * cluster.unitMs),
        do: 'timeout',
        node: 'follower',
      },
      {
        atMs: roundToMicrosecond(cluster.atMs + 2.5 * cluster.unitMs),
        do: 'restart',
        node: cluster.leader,
      },
    ],
  ),
  createRow(
    'disk-lost',
    'disk loss',
    'the leader crashes for good, and the others restart with wiped disks in two groups, each followed by forced timeouts. Where there is a log, the leader first commits an entry that only the first group stores',
    createDiskLossCommands,
  ),
  createRow(
    'loss',
    'message loss ≤ 10%',
    '10% of messages are lost, and three timeouts are forced',
    createNetworkFault(() => ({ loss: 0.1 })),
  ),
  createRow(
    'duplicate',
    'duplication and reordering',
    '30% of messages are duplicated, delays of 1 to 20 ms reorder them, and three timeouts are forced',
    createNetworkFault(() => ({ duplicate: 0.3, delayMs: [1, 20] })),
  ),
  createRow(
    'delay',
    'delay > timeout',
    'messages take 0.05 to 1.5 times the failure detection time, and three timeouts are forced',
    createNetworkFault(({ unitMs }) => ({
      delayMs: [roundToMicrosecond(unitMs / 20), roundToMicrosecond(unitMs * 1.5)],
    })),
  ),
  createRow(
    'partition',
    'symmetric partition',
    'the leader and one other node are partitioned from the rest, including a service’s server, and a node on the larger side is forced to time out',
    (cluster) => [
      {
        atMs: cluster.atMs,
        do: 'partition',
        groups: [
          [cluster.leader, cluster.others[0] ?? ''],
          [...cluster.others.slice(1), ...cluster.servers],
        ],
      },
      {
        atMs: roundToMicrosecond(cluster.atMs + 0.7 * cluster.unitMs),
        do: 'timeout',
        node: cluster.others[1] ?? '',
      },
    ],
  ),
  createRow(
    'one-way',
    'one-way partition',
    'one follower can send messages but cannot receive any',
    (cluster) => [
      {
        atMs: cluster.atMs,
        do: 'cut',
        oneWay: true,
        from: [cluster.leader, ...cluster.others.slice(1), ...cluster.servers],
        to: cluster.others[0] ?? '',
      },
    ],
  ),
  createRow(
    'pause',
    'pause > timeout or lease',
    'the leader pauses for twice the failure detection time, and a follower is forced to time out',
    (cluster) => [
      {
        atMs: cluster.atMs,
        do: 'pause',
        node: cluster.leader,
        forMs: roundToMicrosecond(2 * cluster.unitMs),
      },
      {
        atMs: roundToMicrosecond(cluster.atMs + 0.7 * cluster.unitMs),
        do: 'timeout',
        node: cluster.others[1] ?? '',
      },
    ],
  ),
  createClockRow(
    'drift-inside',
    'clock drift within bound',
    'clock rates differ by 0.1%',
    createDriftFault(-500, 500),
  ),
  createClockRow(
    'drift-beyond',
    'clock drift beyond bound',
    'the leader’s clock runs at half speed, the other candidates’ clocks run at 1.5 times normal speed',
    createDriftFault(-500_000, 500_000),
  ),
  createClockRow(
    'jump',
    'clock jump',
    'the leader’s clock jumps backward and a follower’s forward, each by twice the failure detection time',
    ({ leader, others, atMs, unitMs }) => [
      { atMs, do: 'clock', node: leader, jumpMs: -roundToMicrosecond(2 * unitMs) },
      { atMs, do: 'clock', node: others[1] ?? '', jumpMs: roundToMicrosecond(2 * unitMs) },
    ],
  ),
  createRow('duplicate-ids', 'duplicate IDs', 'two nodes have the same ID', () => [], {
    refused: { nodes: [{ id: 'n1' }, { id: 'n2' }, { id: 'n1' }] },
  }),
];
