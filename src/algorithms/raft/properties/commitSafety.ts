/**
 * Raft's safety properties for committed entries: leader completeness (R4), state machine safety
 * (R5), applying only committed entries (R7), committing only in the leader's own term (R8) and
 * durability (R9).
 */
import type { NodeId, Step } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import type { LogEntry, RaftLog, RaftState } from '../protocol/types';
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
import { RAFT_SAFETY_ASSUMPTIONS_TEXT, explainBrokenSafetyAssumption } from './safetyAssumptions';
import { isMoreThanIdleHeartbeat } from './skipIdleHeartbeats';
import {
  getLogEntry,
  hasLogEntryOrCompactedIt,
  isLogEntryCompacted,
  isMajority,
  getNewLeaderTransition,
  getDurableState,
  isSameLogEntry,
  countQuorumProgress,
  getRaftNodeTransition,
} from './stateAccessors';
import type { RaftNodeTransition } from './stateAccessors';

/**
 * Returns the leader's state before and after this step if the step advanced its commit index.
 * Otherwise returns null.
 */
function getCommittingLeader(step: Step): RaftNodeTransition | null {
  const transition = getRaftNodeTransition(step);
  if (transition === null || transition.after.role !== 'leader') return null;
  return transition.after.commitIndex > transition.before.commitIndex ? transition : null;
}

function isLeading({ world }: Step, node: NodeId): boolean {
  const { up, state } = world.node(node);
  return up && (state as RaftState).role === 'leader';
}

/**
 * The last entry that a term's leader committed. Earlier entries need no record, because the Log
 * Matching property (R3) covers them.
 */
interface CommittedEntry extends CommitRecord {
  readonly index: number;
  readonly entry: LogEntry;
}

interface LeadershipWithLog extends LeaderTermRecord {
  /**
   * The leader's log when it was elected. This is enough, because a leader never removes entries
   * (property R2).
   */
  readonly log: RaftLog;
}

/**
 * Checks that a committed entry is in the log of every later leader. "Later" refers to the term in
 * which the entry was committed, not created: a partitioned leader from a term in between may lack
 * the entry.
 */
export const leaderCompletenessProperty: Property = {
  id: 'R4',
  kind: 'MUST',
  claim: 'Leader Completeness: a committed entry is present in the log of every later leader.',
  assumes: RAFT_SAFETY_ASSUMPTIONS_TEXT,
  unless: explainBrokenSafetyAssumption,
  source: 'Raft, Figure 3: Leader Completeness',
  subscribesTo: isMoreThanIdleHeartbeat,
  start: () => {
    const commits = createRewindableList<CommittedEntry>();
    const leaders = createRewindableList<LeadershipWithLog>();
    const campaigns = createRewindableMap<NodeId, number>();
    /** The most recent leadership period of each node. */
    const latest = createRewindableMap<NodeId, LeadershipWithLog>();
    /**
     * Two running maximums. `term` is the highest term that had a leader. `commit` is the position
     * in `commits` of the entry with the highest log index.
     */
    const greatest = createRewindableMap<'term' | 'commit', number>();

    const checkHasEntry = (
      step: Step,
      leadership: LeadershipWithLog,
      committed: CommittedEntry,
    ): Violation | null => {
      if (hasLogEntryOrCompactedIt(leadership.log, committed.index, committed.entry)) return null;
      const what = `entry ${committed.index} from term ${committed.entry.term}`;
      const why = formatClause`${leadership.node} became the leader of term ${leadership.term} without ${what}, which was committed in term ${committed.by.term}`;
      return createViolation(step, why, [leadership.node]);
    };

    const checkElection = (step: Step, { node, after }: RaftNodeTransition): Violation | null => {
      const { currentTerm: term, log } = after.stable;
      const electedEvent = step.event.number;
      const campaignEvent = campaigns.get(node) ?? electedEvent;
      const leadership: LeadershipWithLog = { node, term, campaignEvent, electedEvent, log };
      latest.set(node, leadership);
      leaders.push(leadership);
      if (leadership.term > (greatest.get('term') ?? 0)) greatest.set('term', leadership.term);
      const highestCommit = commits.items[greatest.get('commit') ?? 0];
      if (highestCommit === undefined) return null;
      if (isLeaderElectedAfterCommit(leadership, highestCommit, true))
        return checkHasEntry(step, leadership, highestCommit);
      for (const committed of commits.items) {
        const violation = isLeaderElectedAfterCommit(leadership, committed, true)
          ? checkHasEntry(step, leadership, committed)
          : null;
        if (violation !== null) return violation;
      }
      return null;
    };

    const checkCommit = (step: Step, { node, after }: RaftNodeTransition): Violation | null => {
      const index = after.commitIndex;
      const entry = getLogEntry(after.stable.log, index);
      const by = latest.get(node);
      if (entry === undefined || by === undefined) return null; // A committed index with no log entry is reported by another property (R7), not here.
      const committed: CommittedEntry = { index, entry, by, event: step.event.number };
      const highestCommit = commits.items[greatest.get('commit') ?? 0];
      commits.push(committed);
      if (highestCommit === undefined || index > highestCommit.index)
        greatest.set('commit', commits.items.length - 1);
      if (by.term >= (greatest.get('term') ?? 0)) return null;
      for (const leadership of leaders.items) {
        const isStillLeading =
          latest.get(leadership.node) === leadership && isLeading(step, leadership.node);
        const violation = isLeaderElectedAfterCommit(leadership, committed, isStillLeading)
          ? checkHasEntry(step, leadership, committed)
          : null;
        if (violation !== null) return violation;
      }
      return null;
    };

    return createStatefulChecker([commits, leaders, campaigns, latest, greatest], {
      see: (step) => {
        const transition = getRaftNodeTransition(step);
        if (transition === null) return null;
        const isNewTerm =
          transition.after.stable.currentTerm !== transition.before.stable.currentTerm;
        if (isNewTerm) campaigns.set(transition.node, step.event.number);
        const leader = getNewLeaderTransition(step);
        const violation = leader === null ? null : checkElection(step, leader);
        const moved = violation === null ? getCommittingLeader(step) : null;
        return moved === null ? violation : checkCommit(step, moved);
      },
    });
  },
};

/**
 * Returns a key whose value in the state machine does not match the entries applied in this step,
 * or null if all match.
 */
function findMisappliedKey({ before, after }: RaftNodeTransition): string | null {
  if (after.lastApplied <= before.lastApplied) return null;
  // Skip a server that installed a snapshot. The snapshot consistency property (R19) checks its
  // contents.
  if (isLogEntryCompacted(after.stable.log, before.lastApplied + 1)) return null;
  const expected = new Map<string, string>();
  for (let index = before.lastApplied + 1; index <= after.lastApplied; index++) {
    const command = getLogEntry(after.stable.log, index)?.command ?? null;
    const op = command === null ? {} : (JSON.parse(command) as { put?: [string, string] });
    if (op.put !== undefined) expected.set(op.put[0], op.put[1]);
  }
  for (const [key, value] of expected) if (after.machine[key] !== value) return key;
  const kept = Object.keys(before.machine).filter((key) => !expected.has(key));
  return kept.find((key) => after.machine[key] !== before.machine[key]) ?? null;
}

export const stateMachineSafetyProperty: Property = {
  id: 'R5',
  kind: 'MUST',
  claim: 'State Machine Safety: all servers apply the same commands in the same order.',
  assumes: RAFT_SAFETY_ASSUMPTIONS_TEXT,
  unless: explainBrokenSafetyAssumption,
  source: 'Raft, Figure 3: State Machine Safety',
  subscribesTo: isMoreThanIdleHeartbeat,
  start: () => {
    const applied = createRewindableMap<
      number,
      { readonly entry: LogEntry; readonly node: NodeId }
    >();
    return createStatefulChecker([applied], {
      see: (step) => {
        const transition = getRaftNodeTransition(step);
        if (transition === null) return null;
        const { node, before, after } = transition;
        const key = findMisappliedKey(transition);
        if (key !== null) {
          const why = formatClause`${node}'s value for key ${key} does not match its log`;
          return createViolation(step, why, [node]);
        }
        for (let index = before.lastApplied + 1; index <= after.lastApplied; index++) {
          const entry = getLogEntry(after.stable.log, index);
          if (entry === undefined) {
            if (isLogEntryCompacted(after.stable.log, index)) continue;
            return null; // An applied index with no log entry is reported by another property (R7), not here.
          }
          const first = applied.get(index);
          if (first === undefined) applied.set(index, { entry, node });
          else if (!isSameLogEntry(first.entry, entry)) {
            const why = formatClause`${node} and ${first.node} applied different commands at index ${index}`;
            return createViolation(step, why, [first.node, node]);
          }
        }
        return null;
      },
    });
  },
};

export const appliesOnlyCommittedProperty: Property = {
  id: 'R7',
  kind: 'MUST',
  isInternal: true,
  claim: 'A server applies only committed entries.',
  assumes: RAFT_SAFETY_ASSUMPTIONS_TEXT,
  unless: explainBrokenSafetyAssumption,
  source: 'Raft, Figure 2: volatile state',
  subscribesTo: isMoreThanIdleHeartbeat,
  start: () =>
    createStatelessChecker((step) => {
      const transition = getRaftNodeTransition(step);
      if (transition === null) return null;
      const { node, before, after } = transition;
      const { commitIndex, lastApplied, stable } = after;
      if (commitIndex < before.commitIndex) {
        const why = formatClause`${node} decreased its commitIndex from ${before.commitIndex} to ${commitIndex}`;
        return createViolation(step, why, [node]);
      }
      if (lastApplied <= commitIndex && commitIndex <= stable.log.length) return null;
      const why = formatClause`${node} has inconsistent indexes: lastApplied ${lastApplied}, commitIndex ${commitIndex}, log length ${stable.log.length}`;
      return createViolation(step, why, [node]);
    }),
};

export const commitsOnlyOwnTermProperty: Property = {
  id: 'R8',
  kind: 'MUST',
  isInternal: true,
  claim: 'A leader never commits an entry from an earlier term by counting replicas.',
  assumes: '',
  source: 'Raft §5.4.2, Figure 8',
  subscribesTo: isMoreThanIdleHeartbeat,
  start: () =>
    createStatelessChecker((step) => {
      const transition = getCommittingLeader(step);
      if (transition === null) return null;
      const { commitIndex, stable } = transition.after;
      const term = getLogEntry(stable.log, commitIndex)?.term;
      if (term === undefined || term === stable.currentTerm) return null;
      const why = formatClause`${transition.node}, the leader of term ${stable.currentTerm}, committed entry ${commitIndex} from term ${term} by counting replicas`;
      return createViolation(step, why, [transition.node]);
    }),
};

export const durableCommitProperty: Property = {
  id: 'R9',
  kind: 'MUST',
  isInternal: true,
  claim: 'A leader commits an entry only when a majority has it on disk.',
  assumes: RAFT_SAFETY_ASSUMPTIONS_TEXT,
  unless: explainBrokenSafetyAssumption,
  source: 'Raft §5.3; thesis §10.2.1',
  subscribesTo: isMoreThanIdleHeartbeat,
  start: (run) =>
    createStatelessChecker((step) => {
      const transition = getCommittingLeader(step);
      if (transition === null) return null;
      const index = transition.after.commitIndex;
      const entry = getLogEntry(transition.after.stable.log, index);
      const holders = run.candidates.filter((node) =>
        hasLogEntryOrCompactedIt(getDurableState(step, node).log, index, entry),
      );
      if (!holders.includes(transition.node)) {
        const why = formatClause`${transition.node} committed entry ${index} before writing it to its own disk`;
        return createViolation(step, why, [transition.node]);
      }
      const quorum = countQuorumProgress(transition.after.members, holders);
      // Accept a majority of the configuration from before or after the step, because a commit can
      // make the leader append a new one.
      if (isMajority(quorum) || isMajority(countQuorumProgress(transition.before.members, holders)))
        return null;
      const why = formatClause`${transition.node} committed entry ${index}, which is on only ${quorum.have} of ${quorum.voters} disks`;
      return createViolation(step, why, [transition.node]);
    }),
};
