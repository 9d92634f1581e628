/**
 * Leader election (Raft §5.2 and §5.4.1), and the optional pre-vote before it (thesis 9.6). A server
 * campaigns when its election timeout expires, or when the leader hands over with TimeoutNow.
 * layer.ts explains `ctx.when` and `ctx.given`.
 */
import type { NodeId } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/collections/getOwnProperty';
import { withProperty } from '../../../lib/collections/withProperty';
import { canCampaign, countVoters, getOtherVoters, isVoter } from './configuration';
import { becomeLeader } from './leader';
import { getLastIndex, getLastTerm, isUpToDate } from './log';
import {
  abandonElection,
  adoptHigherTerm,
  becomeCandidate,
  becomePreCandidate,
  doesHigherTermResetTimer,
} from './roles';
import { hasRecentLeaderContact, resetElectionTimer } from './timers';
import type {
  Ctx,
  MessageCtx,
  PreVote,
  PreVoteReply,
  RaftParams,
  RaftState,
  RequestVote,
  RequestVoteReply,
  TimeoutNow,
} from './types';

export function onElectionTimeout(s: RaftState, ctx: Ctx): void {
  if (ctx.when('E3', s.role === 'leader')) return;
  if (ctx.when('MC9', !canCampaign(s, ctx))) {
    s.electionTimeoutUs = 0;
    return;
  }
  if (ctx.when('PV1', ctx.params.preVote)) startPreVote(s, ctx);
  else campaign(s, 'timeout', ctx);
}

/**
 * Starts an election at the leader's request. This election skips the pre-vote, and voters must not
 * ignore it even if they have a leader.
 */
export function onTimeoutNow(s: RaftState, m: TimeoutNow, ctx: MessageCtx): void {
  const termIsNew = adoptHigherTerm(s, m.term, m.leader, ctx);
  const { role } = s;
  const { currentTerm } = s.stable;
  const isIgnored = m.term < currentTerm || role === 'leader' || !isVoter(s.members, ctx.self);
  if (ctx.when('TN1', isIgnored, { asked: m.term, currentTerm, role })) {
    if (termIsNew) ctx.persist();
    return;
  }
  ctx.rule('TN2');
  campaign(s, 'told', ctx);
}

/** Starts a new term as a candidate. `told` means that the leader is transferring leadership. */
function campaign(s: RaftState, why: 'timeout' | 'preVoted' | 'told', ctx: Ctx): void {
  ctx.rule('E1');
  becomeCandidate(s, why, ctx);

  ctx.rule('E2');
  const { currentTerm: term } = s.stable;
  const voters = getOtherVoters(s, ctx);
  const request = buildVoteRequest('RequestVote', s, term, ctx);
  if (why === 'told') Object.assign(request, { transfer: true });
  for (const voter of voters) ctx.send(voter, request);
  // Vote requests may be sent before this disk write completes. That is safe because the node
  // handles no replies until its own vote is on disk.
  ctx.persist();
  // A sole voter gets no replies, so it sends itself one that arrives once its vote is on disk.
  if (voters.length === 0) ctx.send(ctx.self, { type: 'RequestVoteReply', term, granted: true });
}

function buildVoteRequest<Type extends 'RequestVote' | 'PreVote'>(
  type: Type,
  { stable: { log } }: RaftState,
  term: number,
  ctx: Ctx,
): PreVote & { readonly type: Type } {
  return {
    type,
    term,
    candidate: ctx.self,
    lastLogIndex: getLastIndex(log),
    lastLogTerm: getLastTerm(log),
  };
}

export function onRequestVote(s: RaftState, m: RequestVote, ctx: MessageCtx): void {
  if (shouldIgnoreVoteRequest(s, m, m.transfer === true, ctx)) return;
  const { currentTerm } = s.stable;
  if (ctx.when('RV1', m.term < currentTerm, { asked: m.term, currentTerm }))
    return ctx.reply({ type: 'RequestVoteReply', term: currentTerm, granted: false });
  // This depends on the role, which adopting the term changes.
  const resetsOnNewTerm = doesHigherTermResetTimer(s, ctx.params);
  const termIsNew = adoptHigherTerm(s, m.term, null, ctx);

  const { votedFor } = s.stable;
  const hasVotedForOther = votedFor !== null && votedFor !== m.candidate;
  const granted =
    !ctx.when('RV3', hasVotedForOther, { votedFor }) && !isCandidateLogStale('RV2', s, m, ctx);
  if (granted) {
    ctx.rule('RV4');
    s.stable.votedFor = m.candidate;
    const isAlreadyReset = termIsNew && resetsOnNewTerm;
    if (!isAlreadyReset) resetElectionTimer(s, ctx);
  }
  if (termIsNew || s.stable.votedFor !== votedFor) ctx.persist();
  ctx.reply({ type: 'RequestVoteReply', term: s.stable.currentTerm, granted });
}

export function onRequestVoteReply(s: RaftState, m: RequestVoteReply, ctx: MessageCtx): void {
  if (adoptHigherTerm(s, m.term, null, ctx)) return ctx.persist();
  const { role } = s;
  const { currentTerm } = s.stable;
  const isLate = role !== 'candidate' || m.term < currentTerm;
  if (ctx.when('RVR1', isLate, { role, asked: m.term, currentTerm })) return;

  const outcome = poll(s, m.granted, { counted: 'RVR2', won: 'RVR3', lost: 'RVR4' }, ctx);
  if (outcome === 'won') becomeLeader(s, 'majority', ctx);
  if (outcome === 'lost') abandonElection(s, ctx);
}

/** Asks the voters whether they would vote for this server in the next term, without starting it. */
function startPreVote(s: RaftState, ctx: Ctx): void {
  becomePreCandidate(s, ctx);
  const term = s.stable.currentTerm + 1;
  const voters = getOtherVoters(s, ctx);
  const request = buildVoteRequest('PreVote', s, term, ctx);
  for (const voter of voters) ctx.send(voter, request);
  // A sole voter gets no replies, so it sends itself one.
  if (voters.length === 0) ctx.send(ctx.self, { type: 'PreVoteReply', term, granted: true });
}

/** A voter that answers a PreVote persists nothing, keeps its term and does not reset its timer. */
export function onPreVote(s: RaftState, m: PreVote, ctx: MessageCtx): void {
  if (shouldIgnoreVoteRequest(s, m, false, ctx)) return;
  const { currentTerm } = s.stable;
  const isIgnored =
    ctx.given('PV7', ctx.params.ignoreStalePreVote) &&
    ctx.when('PV7', m.term < currentTerm, { asked: m.term, currentTerm });
  if (isIgnored) return;
  const granted = !shouldRejectPreVote(s, m, ctx);
  if (granted) ctx.rule('PV5');
  ctx.reply({ type: 'PreVoteReply', term: granted ? m.term : currentTerm, granted });
}

function shouldRejectPreVote(s: RaftState, m: PreVote, ctx: Ctx): boolean {
  const { role, leaderHint: leader } = s;
  const { currentTerm, votedFor } = s.stable;
  const terms = { asked: m.term, currentTerm };
  if (ctx.when('PV2', m.term < currentTerm, terms)) return true;
  if (ctx.given('PV6', m.term === currentTerm, terms)) {
    const backsOther = votedFor === null ? leader !== null : votedFor !== m.candidate;
    if (ctx.when('PV6', backsOther, { votedFor, leader })) return true;
  }
  if (isCandidateLogStale('PV3', s, m, ctx)) return true;
  // etcd-io/raft leaves the check for a current leader to CheckQuorum.
  if (!ctx.given('PV4', ctx.params.preVoteReading === 'thesis')) return false;
  return ctx.when('PV4', hasRecentLeaderContact(s, ctx.now, ctx.params), { role, leader });
}

export function onPreVoteReply(s: RaftState, m: PreVoteReply, ctx: MessageCtx): void {
  // A granted pre-vote carries the proposed term, so only a rejection can update the current term.
  if (!m.granted && adoptHigherTerm(s, m.term, null, ctx)) return ctx.persist();
  const { role } = s;
  const next = s.stable.currentTerm + 1;
  const isLate = role !== 'precandidate' || (m.granted && m.term !== next);
  if (ctx.when('PVR1', isLate, { role, answered: m.term, next })) return;

  const outcome = poll(s, m.granted, { counted: 'PVR2', won: 'PVR3', lost: 'PVR4' }, ctx);
  if (outcome === 'won') campaign(s, 'preVoted', ctx);
  if (outcome === 'lost') abandonElection(s, ctx);
}

/**
 * With CheckQuorum or a leader lease, a server that hears from a leader ignores vote requests
 * (thesis 4.2.3), unless they are part of a leadership transfer.
 */
function shouldIgnoreVoteRequest(
  s: RaftState,
  { term, candidate }: PreVote,
  isTransfer: boolean,
  ctx: Ctx,
): boolean {
  const { checkQuorum, leaderLease } = ctx.params;
  if (!(checkQuorum || leaderLease) || isTransfer || term <= s.stable.currentTerm) return false;
  const { role, leaderHint: leader } = s;
  if (isExemptAsOwnLeader(s, candidate, ctx.params)) return false;
  return ctx.when('CQ3', hasRecentLeaderContact(s, ctx.now, ctx.params), { role, leader });
}

/** In hashicorp/raft, a leader that has restarted or stepped down need not wait until its followers time out. */
export const isExemptAsOwnLeader = (s: RaftState, candidate: NodeId, params: RaftParams): boolean =>
  params.exemptsOwnLeader === true && s.leaderHint === candidate;

/** The election restriction (Raft §5.4.1). The comparison is recorded under `rule`. */
function isCandidateLogStale(rule: string, s: RaftState, m: PreVote, ctx: Ctx): boolean {
  const { log } = s.stable;
  return ctx.when(rule, !isUpToDate(m.lastLogIndex, m.lastLogTerm, log), {
    askedTerm: m.lastLogTerm,
    askedIndex: m.lastLogIndex,
    ownTerm: getLastTerm(log),
    ownIndex: getLastIndex(log),
  });
}

/** Counts the sender's vote or pre-vote. Only the first reply from each voter counts. */
function poll(
  s: RaftState,
  granted: boolean,
  rules: { readonly counted: string; readonly won: string; readonly lost: string },
  ctx: MessageCtx,
): 'won' | 'lost' | 'pending' {
  const getVote = (voter: NodeId): boolean | undefined => getOwnProperty(s.votes, voter);
  if (getVote(ctx.from) === undefined) s.votes = withProperty(s.votes, ctx.from, granted);
  const { have: yes, needed, voters } = countVoters(s.members, (id) => getVote(id) === true);
  const possible = countVoters(s.members, (id) => getVote(id) !== false);
  const no = possible.voters - possible.have;
  ctx.rule(rules.counted, { granted, yes, no, majority: needed, voters });
  if (ctx.when(rules.won, yes >= needed, { yes, needed })) return 'won';
  if (s.role === 'candidate' && !ctx.given(rules.lost, ctx.params.rejectedCandidate === 'follower'))
    return 'pending';
  const { have: left, needed: least } = possible;
  return ctx.when(rules.lost, left < least, { left, least }) ? 'lost' : 'pending';
}
