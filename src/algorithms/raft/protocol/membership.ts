/**
 * Membership changes on the leader: one voter at a time (Raft thesis 4.1), or several at once
 * through a joint configuration (Raft §6, thesis 4.3).
 */
import type { CommandSkipReason, Json, NodeId } from '../../../engine/protocol';
import { isVoter, serializeConfiguration } from './configuration';
import { getLastTerm } from './log';
import { hasLearnerCaughtUp, recordAppendTime, updateProgress } from './progress';
import { appendEntry, hasCommittedInCurrentTerm, replicate } from './replication';
import { stepDown } from './roles';
import type { Configuration, Ctx, RaftState } from './types';

type MemberStatus = 'voter' | 'learner' | 'outside';

interface MembershipAction {
  /** The action has no effect on other servers. For example, a non-member cannot be promoted. */
  readonly from: readonly MemberStatus[];
  readonly to: MemberStatus;
}

/** If a change names a server in several actions, the last one in this list that applies wins. */
const ACTIONS: readonly (readonly [name: string, MembershipAction])[] = [
  ['add', { from: ['voter', 'learner', 'outside'], to: 'voter' }],
  ['addLearner', { from: ['outside'], to: 'learner' }],
  ['promote', { from: ['learner'], to: 'voter' }],
  ['demote', { from: ['voter'], to: 'learner' }],
  ['remove', { from: ['voter', 'learner', 'outside'], to: 'outside' }],
];

interface MembershipChange {
  /** The configuration after the change, with servers in node list order. */
  readonly next: Configuration;
  /**
   * If true, the change is applied at once and without joint consensus. This is unsafe, and is used
   * to reproduce failures of real clusters.
   */
  readonly careless: boolean;
  readonly hasUnknownNode: boolean;
}

const createAction = (name: string) => (s: RaftState, args: Json, ctx: Ctx) =>
  changeMembership(s, { [name]: args }, ctx);

/** Each action takes one server or a list of servers, except `change`, which combines several actions. */
export const membershipActions = {
  ...Object.fromEntries(ACTIONS.map(([name]) => [name, createAction(name)])),
  change: changeMembership,
};

function changeMembership(s: RaftState, args: Json, ctx: Ctx): void {
  const { members, transferee } = s;
  const change = parseChange(args, members, ctx.all);
  const { next, careless } = change;
  const invalid = validateChange(s, change);
  ctx.when('MC1', invalid !== null, { invalid });
  if (invalid !== null) return ctx.refuse(invalid);
  const isBusy = transferee !== null || (!careless && isChangePending(s));
  if (ctx.when('MC2', isBusy, { transferee })) {
    return ctx.refuse(transferee === null ? 'changePending' : 'transferPending');
  }
  if (careless) return startChange(s, next, true, ctx);

  const promoted = members.learners.filter((id) => next.voters.includes(id));
  const behind = promoted.find((id) => !hasLearnerCaughtUp(s, id, ctx)) ?? null;
  if (ctx.when('MC3', behind !== null, { behind })) return ctx.refuse('learnerBehind');
  if (ctx.when('MC4', !hasCommittedInCurrentTerm(s))) deferChange(s, next, ctx);
  else startChange(s, next, false, ctx);
}

/**
 * Holds a change until an entry from the leader's own term is committed. If there is no such entry
 * yet, appends a no-op, or the change could wait forever.
 */
function deferChange(s: RaftState, next: Configuration, ctx: Ctx): void {
  s.pendingConfig = next;
  if (getLastTerm(s.stable.log) === s.stable.currentTerm) return;
  appendEntry(s, null);
  replicate(s, ctx);
}

function startChange(s: RaftState, next: Configuration, isCareless: boolean, ctx: Ctx): void {
  s.pendingConfig = null;
  const { voters } = s.members;
  const isJoint = !isCareless && needsJointConsensus(s.members, next);
  ctx.rule('MC5', { isJoint, ...getCaptionValues(next) });
  appendConfiguration(s, isJoint ? { ...next, old: voters } : next, ctx);
}

/** A configuration takes effect as soon as it is appended to the log. */
function appendConfiguration(s: RaftState, next: Configuration, ctx: Ctx): void {
  const members = { index: appendEntry(s, serializeConfiguration(next)), ...next };
  recordAppendTime(s, ctx);
  updateProgress(s, members, ctx);
  s.members = members;
  replicate(s, ctx);
}

/**
 * Takes the next step of a membership change after a commit. Call it only if the leader has not
 * written to disk in this step.
 */
export function continueChange(s: RaftState, ctx: Ctx): void {
  const { members, pendingConfig, commitIndex } = s;
  const isSettled = members.index === 0 && pendingConfig === null;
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
  } else if (pendingConfig !== null && hasCommittedInCurrentTerm(s)) {
    startChange(s, pendingConfig, false, ctx);
  }
}

/**
 * True while a membership change is in progress. A change is complete once it is committed and
 * joint consensus has ended.
 */
export function isChangePending({ members, pendingConfig, commitIndex }: RaftState): boolean {
  return members.index > commitIndex || members.old !== null || pendingConfig !== null;
}

/** Parses arguments such as `{"add": ["n4", "n5"], "remove": "n1"}`. */
function parseChange(args: Json, members: Configuration, all: readonly NodeId[]): MembershipChange {
  const given = (typeof args === 'object' && args !== null ? args : {}) as Record<string, Json>;
  const actions = ACTIONS.map(([name, action]) => ({ ...action, ids: toIdList(given[name]) }));
  const getNextStatus = (id: NodeId): MemberStatus => {
    const now = getMemberStatus(members, id);
    return actions.findLast(({ ids, from }) => ids.includes(id) && from.includes(now))?.to ?? now;
  };
  const list = (status: MemberStatus) => all.filter((id) => getNextStatus(id) === status);
  const named = actions.flatMap(({ ids }) => ids);
  return {
    next: { voters: list('voter'), old: null, learners: list('learner') },
    careless: given['careless'] === true,
    hasUnknownNode: named.some((name) => !all.some((id) => id === name)),
  };
}

function toIdList(named: Json | undefined): readonly Json[] {
  if (named === undefined || named === null) return [];
  const list = Array.isArray(named) ? (named as readonly Json[]) : [named as Json];
  return list.map((id) => (typeof id === 'number' ? String(id) : id));
}

export function getMemberStatus({ voters, learners }: Configuration, id: NodeId): MemberStatus {
  if (voters.includes(id)) return 'voter';
  return learners.includes(id) ? 'learner' : 'outside';
}

/** Returns the reason why a change is invalid, or null if it is valid. */
function validateChange(s: RaftState, change: MembershipChange): CommandSkipReason | null {
  if (change.hasUnknownNode) return 'unknownNode';
  if (s.role !== 'leader') return 'notLeader';
  if (change.next.voters.length === 0) return 'noVotersLeft';
  return isSameConfiguration(s.members, change.next) ? 'noChange' : null;
}

function isSameConfiguration(a: Configuration, b: Configuration): boolean {
  return `${a.voters.join()} ${a.learners.join()}` === `${b.voters.join()} ${b.learners.join()}`;
}

/** True if a majority of one configuration might not overlap a majority of the other. */
function needsJointConsensus(a: Configuration, b: Configuration): boolean {
  return countMissing(a.voters, b.voters) + countMissing(b.voters, a.voters) > 1;
}

/** Counts the servers in the first list that are not in the second. */
function countMissing(one: readonly NodeId[], other: readonly NodeId[]): number {
  return one.filter((id) => !other.includes(id)).length;
}

function getCaptionValues({ voters }: Configuration) {
  return { count: voters.length, members: voters.join(', ') };
}
