/** Properties F8 to F11: committed transactions are durable, and all logs agree. */
import type { NodeId } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { getListItem } from '../../../lib/collections/persistentList';
import { defineProperty } from '../../../properties/defineProperty';
import type { Outcome } from '../../../properties/defineProperty';
import { isLeaderElectedAfterCommit } from '../../../properties/isLeaderElectedAfterCommit';
import type {
  CommitRecord,
  LeaderTermRecord,
} from '../../../properties/isLeaderElectedAfterCommit';
import { createRewindableList, createRewindableMap } from '../../../properties/rewindableState';
import { getMajoritySize } from '../../../properties/stepAccessors';
import type { Log, LogEntry, State, Zxid } from '../protocol/types';
import {
  ASSUMES_DURABLE_DISKS,
  getActivation,
  getDecision,
  getDurableState,
  getTransition,
  isActiveLeader,
} from './stateAccessors';

/**
 * Returns the number of entries up to and including `zxid`: 0 for zxid 0, or -1 if the log does not
 * contain it.
 */
function countEntriesUpToZxid(log: Log, zxid: Zxid): number {
  if (zxid === 0) return 0;
  for (let length = log.length; length > 0; length--) {
    if (getListItem(log, length - 1)?.zxid === zxid) return length;
  }
  return -1;
}

/** Formats a zxid as `epoch.counter`. */
function formatZxid(zxid: Zxid): string {
  const epoch = Math.floor(zxid / 4_294_967_296);
  return `${epoch}.${zxid - epoch * 4_294_967_296}`;
}

/** A committed transaction, with the leadership period in which it was committed. */
interface CommittedTransaction extends CommitRecord {
  readonly zxid: Zxid;
}

interface LeadershipWithLog extends LeaderTermRecord {
  /** The leader's log when it started serving. A leader never removes entries from its log. */
  readonly log: Log;
}

function checkLeaderHasCommit(
  leadership: LeadershipWithLog,
  committed: CommittedTransaction,
  isStillLeading: boolean,
): Outcome {
  const { zxid, by } = committed;
  if (!isLeaderElectedAfterCommit(leadership, committed, isStillLeading)) return true;
  if (countEntriesUpToZxid(leadership.log, zxid) >= 0) return true;
  const why = `${formatNode(leadership.node)} became the leader in epoch ${leadership.term} without transaction ${formatZxid(zxid)}, which was committed in epoch ${by.term}`;
  return { why, nodes: [leadership.node] };
}

export const leaderCompleteness = defineProperty({
  id: 'F8',
  claim: 'Leader Completeness: every committed transaction is in the log of every later leader.',
  ...ASSUMES_DURABLE_DISKS,
  source: 'ZooKeeper Internals, Guarantees, Properties, and Definitions',
  rules: ['CO1'],
  isAboutLogs: true,
  memory: () => ({
    commits: createRewindableList<CommittedTransaction>(),
    leaders: createRewindableList<LeadershipWithLog>(),
    /** The event in which each node last decided on a leader. */
    campaigns: createRewindableMap<NodeId, number>(),
    /** The most recent leadership period of each node. */
    latest: createRewindableMap<NodeId, LeadershipWithLog>(),
  }),
  holds(step, { commits, leaders, campaigns, latest }) {
    const transition = getTransition(step);
    if (transition === null) return true;
    const { node, before, after } = transition;
    const event = step.event.number;
    if (getDecision(step) !== null) campaigns.set(node, event);
    if (getActivation(step) !== null) {
      const leadership: LeadershipWithLog = {
        node,
        term: after.epoch,
        campaignEvent: campaigns.get(node) ?? event,
        electedEvent: event,
        log: after.stable.log,
      };
      latest.set(node, leadership);
      leaders.push(leadership);
      for (const committed of commits.items.toReversed()) {
        const outcome = checkLeaderHasCommit(leadership, committed, true);
        if (outcome !== true) return outcome;
      }
    }
    const by = latest.get(node);
    if (by === undefined || !isActiveLeader(after) || after.committed <= before.committed)
      return true;
    const committed: CommittedTransaction = { zxid: after.committed, by, event };
    commits.push(committed);
    for (const leadership of leaders.items) {
      const { up, state } = step.world.node(leadership.node);
      const isStillLeading =
        latest.get(leadership.node) === leadership && up && isActiveLeader(state as State);
      const outcome = checkLeaderHasCommit(leadership, committed, isStillLeading);
      if (outcome !== true) return outcome;
    }
    return true;
  },
});

/** A transaction's request and preceding zxid, which must be the same in every log. */
interface TransactionRecord {
  readonly command: string | null;
  readonly after: Zxid;
  readonly node: NodeId;
}

export const totalOrder = defineProperty({
  id: 'F9',
  claim: 'Total order: all logs contain the same transactions in the same order.',
  ...ASSUMES_DURABLE_DISKS,
  source: 'ZooKeeper Internals, Guarantees, Properties, and Definitions: total order',
  isAboutLogs: true,
  memory: () => ({ records: createRewindableMap<Zxid, TransactionRecord>() }),
  holds(step, { records }) {
    const transition = getTransition(step);
    if (transition === null) return true;
    const { node } = transition;
    const old = transition.before.stable.log;
    const { log } = transition.after.stable;
    if (old === log) return true;
    // Unchanged entries were checked when they were appended, so start at the first entry that
    // differs.
    let from = Math.min(old.length, log.length);
    while (from > 0 && getListItem(old, from - 1)?.zxid !== getListItem(log, from - 1)?.zxid)
      from--;
    if (step.event.kind === 'restart') from = 0;
    for (let i = from; i < log.length; i++) {
      const { zxid, command } = getListItem(log, i) as LogEntry;
      const after = getListItem(log, i - 1)?.zxid ?? 0;
      const first = records.get(zxid);
      if (first === undefined) records.set(zxid, { command, after, node });
      else if (first.command !== command || first.after !== after) {
        const why = `transaction ${formatZxid(zxid)} differs between the logs of ${formatNode(node)} and ${formatNode(first.node)}`;
        return { why, nodes: [first.node, node] };
      }
    }
    return true;
  },
});

export const commitsAreFinal = defineProperty({
  id: 'F10',
  claim: 'A committed transaction is never rolled back.',
  ...ASSUMES_DURABLE_DISKS,
  source: 'ZooKeeper Internals, Guarantees, Properties, and Definitions: reliable delivery',
  rules: ['CO1'],
  isAboutLogs: true,
  memory: () => ({
    committed: createRewindableMap<number, { readonly zxid: Zxid; readonly node: NodeId }>(),
  }),
  holds(step, { committed }) {
    const transition = getTransition(step);
    if (transition === null) return true;
    const { node, before, after } = transition;
    const { log } = after.stable;
    if (before.committed === after.committed && before.stable.log === log) return true;
    const length = countEntriesUpToZxid(log, after.committed);
    const hasDecreased = step.event.kind !== 'restart' && after.committed < before.committed;
    if (length < 0 || hasDecreased)
      return `${formatNode(node)} committed transaction ${formatZxid(Math.max(before.committed, after.committed))}, but it is missing from the log`;
    const known = Math.max(0, countEntriesUpToZxid(log, before.committed));
    for (let index = known + 1; index <= length; index++) {
      const { zxid } = getListItem(log, index - 1) as LogEntry;
      const first = committed.get(index);
      if (first === undefined) committed.set(index, { zxid, node });
      else if (first.zxid !== zxid) {
        const why = `${formatNode(node)} committed transaction ${formatZxid(zxid)} at index ${index}, where ${formatNode(first.node)} committed ${formatZxid(first.zxid)}`;
        return { why, nodes: [first.node, node] };
      }
    }
    return true;
  },
});

export const committedByQuorum = defineProperty({
  id: 'F11',
  isInternal: true,
  claim: 'A leader commits a transaction only after a quorum has written it to disk.',
  ...ASSUMES_DURABLE_DISKS,
  source: 'ZooKeeper Internals, Active Messaging: a leader commits once a quorum has acknowledged',
  isAboutLogs: true,
  memory: ({ candidates }) => ({ candidates, initialLogs: createRewindableMap<NodeId, Log>() }),
  holds(step, { candidates, initialLogs }) {
    const transition = getTransition(step);
    if (transition === null) return true;
    const { node, before, after } = transition;
    // Entries from the scenario's initial state are assumed to be validly committed.
    if (step.event.kind === 'start') {
      initialLogs.set(node, after.stable.log);
      return true;
    }
    if (!isActiveLeader(after) || after.committed <= before.committed) return true;
    // An initial log counts as being on disk, even while the server's first write is in progress.
    const getStoredLog = (id: NodeId): Log => {
      const { log, acceptedEpoch } = getDurableState(step.world, id);
      return acceptedEpoch === 0 ? (initialLogs.get(id) ?? log) : log;
    };
    const have = candidates.filter(
      (id) => countEntriesUpToZxid(getStoredLog(id), after.committed) >= 0,
    ).length;
    if (have >= getMajoritySize(candidates)) return true;
    return `${formatNode(node)} committed transaction ${formatZxid(after.committed)}, which is on disk on only ${have} of ${candidates.length} servers`;
  },
});
