/**
 * Membership changes on the leader: one voter at a time (Raft thesis 4.1), or several at once
 * through a joint configuration (Raft §6, thesis 4.3).
 */
import type { Json, CommandSkipReason, NodeId } from '../../../engine/protocol';
import { appendToList } from '../../../lib/persistentList';
import { advanceCommitIndex, hasCommittedInCurrentTerm } from './commitRule';
import { stepDown } from './checkQuorumAndLease';
import { getLastLogIndex, getLastLogTerm } from './log';
import { createConfigurationEntry, isVoter } from './clusterConfiguration';
import {
  hasLearnerCaughtUp,
  recordLogAppendTime,
  updatePeerProgressForMembershipChange,
} from './peerProgressOnReconfig';
import { MAX_ENTRIES_PER_MESSAGE, broadcastAppendEntries } from './sendAppendEntries';
import type { ClusterConfiguration, RaftHandlerContext, RaftState } from './types';

/** The membership status that a server has after each membership action. */
const STATUS_AFTER_ACTION = {
  add: 'voter',
  addLearner: 'learner',
  promote: 'voter',
  demote: 'learner',
  remove: 'outside',
} as const;

type MembershipAction = keyof typeof STATUS_AFTER_ACTION;
type MemberStatus = (typeof STATUS_AFTER_ACTION)[MembershipAction];

const MEMBERSHIP_ACTIONS: readonly MembershipAction[] = [
  'add',
  'addLearner',
  'promote',
  'demote',
  'remove',
];

interface MembershipChange {
  readonly to: ReadonlyMap<NodeId, MemberStatus>;
  /**
   * If true, the change is applied at once and without joint consensus. This is unsafe, and is used
   * to reproduce failures of real clusters.
   */
  readonly careless: boolean;
  readonly hasUnknownNode: boolean;
}

function getMemberStatus({ voters, learners }: ClusterConfiguration, id: NodeId): MemberStatus {
  if (voters.includes(id)) return 'voter';
  return learners.includes(id) ? 'learner' : 'outside';
}

/**
 * True if the action applies to a server with this status. For example, a non-member cannot be
 * promoted or demoted.
 */
function isApplicable(action: MembershipAction, now: MemberStatus): boolean {
  if (action === 'promote') return now === 'learner';
  if (action === 'demote') return now === 'voter';
  return action !== 'addLearner' || now === 'outside';
}

function toIdList(named: Json | undefined): readonly Json[] {
  if (named === undefined || named === null) return [];
  const list = Array.isArray(named) ? (named as readonly Json[]) : [named as Json];
  return list.map((id) => (typeof id === 'number' ? String(id) : id));
}

/** Parses arguments such as `{"add": ["n4", "n5"], "remove": "n1"}`. */
function parseChange(args: Json, { members }: RaftState, all: readonly NodeId[]): MembershipChange {
  const requested = (typeof args === 'object' && args !== null ? args : {}) as {
    [action: string]: Json;
  };
  const to = new Map<NodeId, MemberStatus>();
  for (const action of MEMBERSHIP_ACTIONS) {
    const named = toIdList(requested[action]);
    for (const id of all) {
      if (named.includes(id) && isApplicable(action, getMemberStatus(members, id)))
        to.set(id, STATUS_AFTER_ACTION[action]);
    }
  }
  const named = MEMBERSHIP_ACTIONS.flatMap((action) => toIdList(requested[action]));
  const hasUnknownNode = named.some((name) => !all.some((id) => id === name));
  return { to, careless: requested['careless'] === true, hasUnknownNode };
}

/** Returns the configuration after a change, with servers in node list order. */
function applyChange(
  members: ClusterConfiguration,
  { to }: MembershipChange,
  all: readonly NodeId[],
): ClusterConfiguration {
  const nodesWithStatus = (wanted: MemberStatus): readonly NodeId[] =>
    all.filter((id) => (to.get(id) ?? getMemberStatus(members, id)) === wanted);
  return { voters: nodesWithStatus('voter'), old: null, learners: nodesWithStatus('learner') };
}

/** Counts the servers in the first list that are not in the second. */
function countMissing(one: readonly NodeId[], other: readonly NodeId[]): number {
  return one.filter((id) => !other.includes(id)).length;
}

/** True if a majority of one configuration might not overlap a majority of the other. */
function needsJointConsensus(a: ClusterConfiguration, b: ClusterConfiguration): boolean {
  return countMissing(a.voters, b.voters) + countMissing(b.voters, a.voters) > 1;
}

function isSameConfiguration(a: ClusterConfiguration, b: ClusterConfiguration): boolean {
  return `${a.voters.join()} ${a.learners.join()}` === `${b.voters.join()} ${b.learners.join()}`;
}

/**
 * True while a membership change is in progress. A change is complete once it is committed and
 * joint consensus has ended.
 */
export function isMembershipChangePending({ members, wanted, commitIndex }: RaftState): boolean {
  return members.index > commitIndex || members.old !== null || wanted !== null;
}

/** Returns the reason why a change is invalid, or null if it is valid. */
function validateChange(
  s: RaftState,
  change: MembershipChange,
  next: ClusterConfiguration,
): CommandSkipReason | null {
  if (change.hasUnknownNode) return 'unknownNode';
  if (s.role !== 'leader') return 'notLeader';
  if (next.voters.length === 0) return 'noVotersLeft';
  return isSameConfiguration(s.members, next) ? 'noChange' : null;
}

function onChange(s: RaftState, args: Json, ctx: RaftHandlerContext): void {
  const { members, transferee } = s;
  const change = parseChange(args, s, ctx.all);
  const next = applyChange(members, change, ctx.all);
  const invalid = validateChange(s, change, next);
  ctx.when('MC1', invalid !== null, { invalid });
  if (invalid !== null) return ctx.refuse(invalid);
  const isBusy = transferee !== null || (!change.careless && isMembershipChangePending(s));
  if (ctx.when('MC2', isBusy, { transferee })) {
    return ctx.refuse(transferee === null ? 'changePending' : 'transferPending');
  }
  if (!change.careless) {
    const behind = members.learners.find(
      (id) => next.voters.includes(id) && !hasLearnerCaughtUp(s, id, ctx),
    );
    if (ctx.when('MC3', behind !== undefined, { behind: behind ?? null }))
      return ctx.refuse('learnerBehind');
    if (ctx.when('MC4', !hasCommittedInCurrentTerm(s))) {
      s.wanted = next;
      if (getLastLogTerm(s.stable.log) !== s.stable.currentTerm) appendNoop(s, ctx);
      return;
    }
  }
  startChange(s, next, change.careless, ctx);
}

/**
 * Appends a no-op entry. A membership change must wait until an entry from the leader's own term is
 * committed, and without one it could wait forever.
 */
function appendNoop(s: RaftState, ctx: RaftHandlerContext): void {
  s.stable.log = appendToList(s.stable.log, { term: s.stable.currentTerm, command: null });
  broadcastAppendEntries(s, MAX_ENTRIES_PER_MESSAGE, ctx);
  ctx.persist();
  advanceCommitIndex(s, ctx);
}

function startChange(
  s: RaftState,
  next: ClusterConfiguration,
  isCareless: boolean,
  ctx: RaftHandlerContext,
): void {
  s.wanted = null;
  const { voters } = s.members;
  const isJoint = !isCareless && needsJointConsensus(s.members, next);
  ctx.rule('MC5', { isJoint, ...getCaptionValues(next) });
  appendConfiguration(s, isJoint ? { ...next, old: voters } : next, ctx);
}

/** A configuration takes effect as soon as it is appended to the log. */
function appendConfiguration(
  s: RaftState,
  next: ClusterConfiguration,
  ctx: RaftHandlerContext,
): void {
  s.stable.log = appendToList(s.stable.log, createConfigurationEntry(next, s.stable.currentTerm));
  const members = { index: getLastLogIndex(s.stable.log), ...next };
  recordLogAppendTime(s, ctx);
  updatePeerProgressForMembershipChange(s, members, ctx);
  s.members = members;
  broadcastAppendEntries(s, MAX_ENTRIES_PER_MESSAGE, ctx);
  ctx.persist();
  advanceCommitIndex(s, ctx);
}

function getCaptionValues({ voters }: ClusterConfiguration) {
  return { count: voters.length, members: voters.join(', ') };
}

/**
 * Takes the next step of a membership change after a commit. Call it only if the leader has not
 * written to disk in this step.
 */
export function continueMembershipChange(s: RaftState, ctx: RaftHandlerContext): void {
  const { members, wanted, commitIndex } = s;
  const isSettled = members.index === 0 && wanted === null;
  if (isSettled || s.role !== 'leader' || members.index > commitIndex) return;
  const { voters, old, learners } = members;
  if (old !== null) {
    // Wait during a leadership transfer. A new entry would leave the target's log behind, so the
    // target could lose its election.
    if (s.transferee !== null || !hasCommittedInCurrentTerm(s)) return;
    ctx.rule('MC6', getCaptionValues(members));
    appendConfiguration(s, { voters, old: null, learners }, ctx);
  } else if (!isVoter(members, ctx.self)) {
    ctx.rule('MC7');
    stepDown(s, 'removed', ctx);
  } else if (wanted !== null && hasCommittedInCurrentTerm(s)) {
    startChange(s, wanted, false, ctx);
  }
}

/**
 * Handlers for the membership actions. Each takes one server or a list of servers, except `change`,
 * which combines several actions.
 */
export const membershipActions = {
  add: (s: RaftState, args: Json, ctx: RaftHandlerContext) => onChange(s, { add: args }, ctx),
  addLearner: (s: RaftState, args: Json, ctx: RaftHandlerContext) =>
    onChange(s, { addLearner: args }, ctx),
  promote: (s: RaftState, args: Json, ctx: RaftHandlerContext) =>
    onChange(s, { promote: args }, ctx),
  demote: (s: RaftState, args: Json, ctx: RaftHandlerContext) => onChange(s, { demote: args }, ctx),
  remove: (s: RaftState, args: Json, ctx: RaftHandlerContext) => onChange(s, { remove: args }, ctx),
  change: onChange,
};
