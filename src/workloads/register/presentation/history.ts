/** Records the users' operations, and judges each read when it returns, by the zone test of REG1. */
import type { Micros, NodeId, Step } from '../../../engine/protocol';
import type { LinkedList } from '../../../lib/collections/linkedList';
import { iterateList, removeItem, takeItems } from '../../../lib/collections/linkedList';
import type { ValueZone } from '../../../lib/linearizability';
import { INITIAL_ZONE, areZonesCompatible, extendZone } from '../../../lib/linearizability';
import type { UserState } from '../protocol/types';

export interface HistoryEntry {
  readonly event: number;
  readonly us: Micros;
  readonly user: NodeId;
  readonly kind: 'read' | 'write';
  /** Null for a read that timed out. */
  readonly value: number | null;
  /** The server that answered, or null after a timeout. */
  readonly server: NodeId | null;
  /** `solid` if the server was a leader, and `stale` if it only believed so. */
  readonly crown: 'solid' | 'stale' | null;
  readonly isStale: boolean;
}

interface ValueRecord {
  readonly value: number;
  readonly zone: ValueZone;
  readonly usedUs: Micros;
  /** The first operation that returned with this value. */
  readonly witness: HistoryEntry | null;
}

export interface History {
  /** Latest first, as are `values`. */
  readonly entries: LinkedList<HistoryEntry>;
  readonly values: LinkedList<ValueRecord>;
  /** When each user started its latest operation. Users' own clocks may be wrong. */
  readonly startedUs: { readonly [user: NodeId]: Micros };
  /** The latest stale read, and the operation with the value that it missed. */
  readonly pinned: readonly HistoryEntry[];
  /** The value that was the last to appear in a response. */
  readonly newest: number;
  readonly staleReads: number;
}

export const EMPTY_HISTORY: History = {
  entries: null,
  values: { first: { value: 0, zone: INITIAL_ZONE, usedUs: 0, witness: null }, rest: null },
  startedUs: {},
  pinned: [],
  newest: 0,
  staleReads: 0,
};

/** A value that was last used before the zone's first response cannot conflict with it. */
function findConflict(others: History['values'], zone: ValueZone): ValueRecord | undefined {
  for (const other of iterateList(others)) {
    if (other.usedUs < zone.end) break;
    if (!areZonesCompatible(zone, other.zone)) return other;
  }
  return undefined;
}

function addResponse(history: History, response: HistoryEntry): History {
  const { user, kind, value, us } = response;
  const [record] = takeItems(history.values, 1, (one) => one.value === value) as [ValueRecord];
  const rest = removeItem(history.values, (one) => one === record);
  const zone = extendZone(record.zone, history.startedUs[user] ?? us, us);
  const conflict = kind === 'read' ? findConflict(rest, zone) : undefined;
  const entry = { ...response, isStale: conflict !== undefined };
  const accepted = conflict ? record : { ...record, zone, witness: record.witness ?? entry };
  return {
    ...history,
    entries: { first: entry, rest: history.entries },
    values: { first: { ...accepted, usedUs: us }, rest },
    ...(accepted.witness === entry && { newest: record.value }),
    ...(conflict && {
      pinned: conflict.witness ? [entry, conflict.witness] : [entry],
      staleReads: history.staleReads + 1,
    }),
  };
}

type Operation = NonNullable<UserState['open']>;

function addRequest(
  history: History,
  user: NodeId,
  { kind, value }: Operation,
  us: Micros,
): History {
  const first = { value, zone: { from: us, begin: us, end: Infinity }, usedUs: us, witness: null };
  return {
    ...history,
    startedUs: { ...history.startedUs, [user]: us },
    ...(kind === 'write' && { values: { first, rest: history.values } }),
  };
}

export function recordOperation(
  history: History,
  step: Step,
  listLeaders: () => readonly NodeId[],
): History {
  const { event, node: user, from: server, before, after, message, world } = step;
  if (user === null || !before || !after || world.node(user).kind !== 'user') return history;
  const [was, now] = [(before as UserState).open, (after as UserState).open];
  if (was === null) return now === null ? history : addRequest(history, user, now, event.us);
  if (now !== null) return history;
  const entry: HistoryEntry = {
    event: event.number,
    us: event.us,
    user,
    kind: was.kind,
    value: was.kind === 'write' ? was.value : message && Number(message['value']),
    server,
    crown: null,
    isStale: false,
  };
  if (server === null) return { ...history, entries: { first: entry, rest: history.entries } };
  const claimed = world.node(server).belief.leader === server ? 'stale' : null;
  return addResponse(history, {
    ...entry,
    crown: listLeaders().includes(server) ? 'solid' : claimed,
  });
}
