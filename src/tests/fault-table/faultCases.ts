/**
 * The rows of the table that compares how algorithms tolerate faults. Each fault is expressed as
 * commands that work for any algorithm, scaled to its timeouts. A row injects only what its name
 * says, because readers attribute its results to that name.
 */
import type { Command, NodeId } from '../../engine/protocol';
import type { NetworkConfig, Scenario } from '../../scenario/types';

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
  /** Lengthens the run by this factor, for a fault that rarely does harm. */
  readonly durationFactor?: number;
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

/** Applies from the start, because a stable cluster might not hold another election. */
function createNetworkFault(network: NetworkConfig): FaultTableRow['createCommands'] {
  return () => [{ atMs: 0, do: 'set', network }];
}

/** Close to the bound that the algorithms assume, so that a short timeout matters. */
const SLOW_DELAY_MS = [14, 22] as const;

function createClockRow(
  id: string,
  name: string,
  fault: string,
  disturb: FaultTableRow['createCommands'],
  overrides: Partial<FaultTableRow> = {},
): FaultTableRow {
  return createRow(
    id,
    name,
    `${fault}. Messages take ${SLOW_DELAY_MS.join(' to ')} ms`,
    (cluster) => [
      { atMs: cluster.atMs, do: 'set', network: { delayMs: SLOW_DELAY_MS } },
      ...disturb(cluster),
    ],
    overrides,
  );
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
    { atMs: at(3), do: 'wipe', node: [a, c, d] },
    { atMs: at(3), do: 'restart', node: [a, c, d] },
  ];
}

export const FAULT_TABLE_ROWS: readonly FaultTableRow[] = [
  createRow(
    'minority-crash',
    'minority crash',
    'the leader and one other node crash (two of five)',
    (cluster) => [
      { atMs: cluster.atMs, do: 'crash', node: [cluster.leader, cluster.others[0] ?? 'any'] },
    ],
  ),
  createRow(
    'majority-crash',
    'majority crash',
    'the leader and two other nodes crash (three of five)',
    (cluster) => [
      { atMs: cluster.atMs, do: 'crash', node: [cluster.leader, ...cluster.others.slice(0, 2)] },
    ],
  ),
  createRow(
    'crash-restart',
    'crash and restart',
    'the leader crashes, and restarts with its disk intact after 2.5 times the failure detection time',
    (cluster) => [
      { atMs: cluster.atMs, do: 'crash', node: cluster.leader },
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
    'the leader crashes for good, and the others restart with wiped disks in two groups. Where there is a log, the leader first commits an entry that only the first group stores',
    createDiskLossCommands,
  ),
  createRow(
    'loss',
    'message loss ≤ 10%',
    '10% of messages are lost, from the first election on, in a run three times as long',
    createNetworkFault({ loss: 0.1 }),
    { durationFactor: 3 },
  ),
  createRow(
    'duplicate',
    'duplication and reordering',
    '30% of messages are duplicated, and delays of 1 to 20 ms reorder them, from the first election on',
    createNetworkFault({ duplicate: 0.3, delayMs: [1, 20] }),
  ),
  createRow(
    'delay',
    'delay > timeout',
    'messages take 0.05 to 1.5 times the failure detection time',
    ({ atMs, unitMs }) => [
      {
        atMs,
        do: 'set',
        network: { delayMs: [roundToMicrosecond(unitMs / 20), roundToMicrosecond(unitMs * 1.5)] },
      },
    ],
  ),
  createRow(
    'partition',
    'symmetric partition',
    'the leader and one other node are partitioned from the rest, including a service’s server',
    (cluster) => [
      {
        atMs: cluster.atMs,
        do: 'partition',
        groups: [
          [cluster.leader, cluster.others[0] ?? ''],
          [...cluster.others.slice(1), ...cluster.servers],
        ],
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
    'the leader pauses for twice the failure detection time',
    (cluster) => [
      {
        atMs: cluster.atMs,
        do: 'pause',
        node: cluster.leader,
        forMs: roundToMicrosecond(2 * cluster.unitMs),
      },
    ],
  ),
  createClockRow(
    'drift-inside',
    'clock drift within bound',
    'clock rates differ by 0.1%',
    createDriftFault(-500, 500),
  ),
  // A lease holder depends on its clock only when it cannot renew the lease.
  createClockRow(
    'drift-beyond',
    'large clock drift and partition',
    'the leader’s clock runs at half speed, and the other candidates’ clocks at 1.5 times normal speed. The leader is then partitioned from all other nodes, with “careful” on where it exists',
    (cluster) => [
      ...createDriftFault(-500_000, 500_000)(cluster),
      {
        atMs: roundToMicrosecond(cluster.atMs + 2.5 * cluster.unitMs),
        do: 'cut',
        from: cluster.leader,
        to: [...cluster.others, ...cluster.servers],
      },
    ],
    // Without `careful`, an isolated client outlasts its session whatever its clock does.
    { params: { careful: true } },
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
  createRow(
    'false-timeout',
    'premature timeout',
    'each follower in turn is forced to time out, although no node has failed',
    ({ others, atMs, unitMs }) =>
      others.map((node, index) => ({
        atMs: roundToMicrosecond(atMs + 0.7 * index * unitMs),
        do: 'timeout',
        node,
      })),
  ),
  createRow('duplicate-ids', 'duplicate IDs', 'two nodes have the same ID', () => [], {
    refused: { nodes: [{ id: 'n1' }, { id: 'n2' }, { id: 'n1' }] },
  }),
];
