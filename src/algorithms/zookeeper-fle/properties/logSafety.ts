/** Properties F8 to F11: committed transactions are durable, and all logs agree. */
import type { ZabLogEntry, FleServerState, TransactionLog, Zxid } from '../protocol/types';
import type { NodeId, Step } from '../../../engine/protocol';
import { getListItem } from '../../../lib/persistentList';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableMap,
  createRewindableList,
  createStatefulChecker,
  createStatelessChecker,
} from '../../../properties/rewindableState';
import { isLeaderElectedAfterCommit } from '../../../properties/isLeaderElectedAfterCommit';
import type {
  CommitRecord,
  LeaderTermRecord,
} from '../../../properties/isLeaderElectedAfterCommit';
import type { Violation, Property } from '../../../properties/types';
import {
  DURABLE_DISK_ASSUMPTION_TEXT,
  getLeaderActivationTransition,
  getElectionDecisionTransition,
  describeDiskWipe,
  isActiveFleLeader,
  countEntriesUpToZxid,
  formatZxid,
  getFleDurableState,
  getFleServerTransition,
} from './stateAccessors';
import type { FleServerTransition } from './stateAccessors';
import { getMajoritySize } from '../../../properties/stepAccessors';

/** A committed transaction, with the leadership period in which it was committed. */
interface CommittedTransaction extends CommitRecord {
  readonly zxid: Zxid;
}

interface LeadershipWithLog extends LeaderTermRecord {
  /** The leader's log when it started serving. A leader never removes entries from its log. */
  readonly log: TransactionLog;
}

function checkLeaderHasCommit(
  step: Step,
  leadership: LeadershipWithLog,
  committed: CommittedTransaction,
  isStillLeading: boolean,
): Violation | null {
  const { zxid, by } = committed;
  if (
    !isLeaderElectedAfterCommit(leadership, committed, isStillLeading) ||
    countEntriesUpToZxid(leadership.log, zxid) >= 0
  )
    return null;
  const why = formatClause`${leadership.node} became the leader in epoch ${leadership.term} without transaction ${formatZxid(zxid)}, which was committed in epoch ${by.term}`;
  return createViolation(step, why, [leadership.node]);
}

export const leaderCompletenessProperty: Property = {
  id: 'F8',
  kind: 'MUST',
  claim: 'Leader Completeness: every committed transaction is in the log of every later leader.',
  assumes: DURABLE_DISK_ASSUMPTION_TEXT,
  unless: describeDiskWipe,
  source: 'ZooKeeper Internals, Guarantees, Properties, and Definitions',
  start: () => {
    const commits = createRewindableList<CommittedTransaction>();
    const leaders = createRewindableList<LeadershipWithLog>();
    const campaigns = createRewindableMap<NodeId, number>();
    /** The most recent leadership period of each node. */
    const latest = createRewindableMap<NodeId, LeadershipWithLog>();
    const checkActivation = (
      step: Step,
      { node, after }: FleServerTransition,
    ): Violation | null => {
      const electedEvent = step.event.number;
      const campaignEvent = campaigns.get(node) ?? electedEvent;
      const leadership: LeadershipWithLog = {
        node,
        term: after.epoch,
        campaignEvent,
        electedEvent,
        log: after.stable.log,
      };
      latest.set(node, leadership);
      leaders.push(leadership);
      for (let i = commits.items.length - 1; i >= 0; i--) {
        const violation = checkLeaderHasCommit(
          step,
          leadership,
          commits.items[i] as CommittedTransaction,
          true,
        );
        if (violation !== null) return violation;
      }
      return null;
    };
    const checkCommit = (step: Step, { node, after }: FleServerTransition): Violation | null => {
      const by = latest.get(node);
      if (by === undefined) return null;
      const committed: CommittedTransaction = {
        zxid: after.committed,
        by,
        event: step.event.number,
      };
      commits.push(committed);
      for (const leadership of leaders.items) {
        const { up, state } = step.world.node(leadership.node);
        const isStillLeading =
          latest.get(leadership.node) === leadership &&
          up &&
          isActiveFleLeader(state as FleServerState);
        const violation = checkLeaderHasCommit(step, leadership, committed, isStillLeading);
        if (violation !== null) return violation;
      }
      return null;
    };
    return createStatefulChecker([commits, leaders, campaigns, latest], {
      see: (step) => {
        const decided = getElectionDecisionTransition(step);
        if (decided !== null) campaigns.set(decided.node, step.event.number);
        const leader = getLeaderActivationTransition(step);
        const violation = leader === null ? null : checkActivation(step, leader);
        const transition = getFleServerTransition(step);
        if (violation !== null || transition === null || !isActiveFleLeader(transition.after))
          return violation;
        return transition.after.committed > transition.before.committed
          ? checkCommit(step, transition)
          : null;
      },
    });
  },
};

/** A transaction's request and preceding zxid, which must be the same in every log. */
interface TransactionRecord {
  readonly command: string | null;
  readonly after: Zxid;
  readonly node: NodeId;
}

export const transactionTotalOrderProperty: Property = {
  id: 'F9',
  kind: 'MUST',
  claim: 'Total order: all logs contain the same transactions in the same order.',
  assumes: DURABLE_DISK_ASSUMPTION_TEXT,
  unless: describeDiskWipe,
  source: 'ZooKeeper Internals, Guarantees, Properties, and Definitions: total order',
  start: () => {
    const records = createRewindableMap<Zxid, TransactionRecord>();
    const checkLog = (
      step: Step,
      node: NodeId,
      log: TransactionLog,
      from: number,
    ): Violation | null => {
      for (let i = from; i < log.length; i++) {
        const { zxid, command } = getListItem(log, i) as ZabLogEntry;
        const after = getListItem(log, i - 1)?.zxid ?? 0;
        const first = records.get(zxid);
        if (first === undefined) records.set(zxid, { command, after, node });
        else if (first.command !== command || first.after !== after) {
          const why = formatClause`transaction ${formatZxid(zxid)} differs between the logs of ${node} and ${first.node}`;
          return createViolation(step, why, [first.node, node]);
        }
      }
      return null;
    };
    return createStatefulChecker([records], {
      see: (step) => {
        const transition = getFleServerTransition(step);
        if (transition === null) return null;
        const { node, before, after } = transition;
        const old = before.stable.log;
        const { log } = after.stable;
        if (old === log) return null;
        // Unchanged entries were checked when they were appended, so start at the first entry that
        // differs.
        let from = Math.min(old.length, log.length);
        while (from > 0 && getListItem(old, from - 1)?.zxid !== getListItem(log, from - 1)?.zxid)
          from--;
        return checkLog(step, node, log, step.event.kind === 'restart' ? 0 : from);
      },
    });
  },
};

export const commitsNeverRolledBackProperty: Property = {
  id: 'F10',
  kind: 'MUST',
  claim: 'A committed transaction is never rolled back.',
  assumes: DURABLE_DISK_ASSUMPTION_TEXT,
  unless: describeDiskWipe,
  source: 'ZooKeeper Internals, Guarantees, Properties, and Definitions: reliable delivery',
  start: () => {
    const committed = createRewindableMap<number, { readonly zxid: Zxid; readonly node: NodeId }>();
    return createStatefulChecker([committed], {
      see: (step) => {
        const transition = getFleServerTransition(step);
        if (transition === null) return null;
        const { node, before, after } = transition;
        const { log } = after.stable;
        if (before.committed === after.committed && before.stable.log === log) return null;
        const length = countEntriesUpToZxid(log, after.committed);
        const hasDecreased = step.event.kind !== 'restart' && after.committed < before.committed;
        if (length < 0 || hasDecreased) {
          const why = formatClause`${node} committed transaction ${formatZxid(Math.max(before.committed, after.committed))}, but it is missing from the log`;
          return createViolation(step, why, [node]);
        }
        const known = Math.max(0, countEntriesUpToZxid(log, before.committed));
        for (let index = known + 1; index <= length; index++) {
          const { zxid } = getListItem(log, index - 1) as ZabLogEntry;
          const first = committed.get(index);
          if (first === undefined) committed.set(index, { zxid, node });
          else if (first.zxid !== zxid) {
            const why = formatClause`${node} committed transaction ${formatZxid(zxid)} at index ${index}, where ${first.node} committed ${formatZxid(first.zxid)}`;
            return createViolation(step, why, [first.node, node]);
          }
        }
        return null;
      },
    });
  },
};

export const commitRequiresQuorumProperty: Property = {
  id: 'F11',
  kind: 'MUST',
  isInternal: true,
  claim: 'A leader commits a transaction only after a quorum has written it to disk.',
  assumes: DURABLE_DISK_ASSUMPTION_TEXT,
  unless: describeDiskWipe,
  source: 'ZooKeeper Internals, Active Messaging: a leader commits once a quorum has acknowledged',
  start: ({ candidates }) =>
    createStatelessChecker((step) => {
      const transition = getFleServerTransition(step);
      // Entries from the scenario's initial state are assumed to be validly committed.
      if (
        transition === null ||
        step.event.kind === 'start' ||
        !isActiveFleLeader(transition.after)
      )
        return null;
      const { node, before, after } = transition;
      if (after.committed <= before.committed) return null;
      const have = candidates.filter(
        (id) => countEntriesUpToZxid(getFleDurableState(step.world, id).log, after.committed) >= 0,
      ).length;
      if (have >= getMajoritySize(candidates)) return null;
      const why = formatClause`${node} committed transaction ${formatZxid(after.committed)}, which is on disk on only ${have} of ${candidates.length} servers`;
      return createViolation(step, why, [node]);
    }),
};
