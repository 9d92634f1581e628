/**
 * PreVote (thesis 9.6): before starting a term, a server asks whether the others would vote for it,
 * and starts the election only if a majority would. Voters persist nothing, keep their term and do
 * not reset their timers. etcd-io/raft splits the voter's two checks: PreVote checks the log, and
 * CheckQuorum checks for a current leader.
 */
import { shouldRejectCandidateWithStaleLog, startRaftElection } from './election';
import { getLastLogIndex, getLastLogTerm } from './log';
import { shouldIgnoreVoteRequest } from './checkQuorumAndLease';
import { getOtherVoters } from './clusterConfiguration';
import {
  abandonLostElection,
  setKnownLeader,
  resetElectionTimer,
  adoptHigherTerm,
} from './termHandling';
import { hasRecentLeaderContact } from './timers';
import { recordVoteReply, getVoteTallyCaptionValues } from './voteCounting';
import type {
  PreVote,
  PreVoteReply,
  RaftHandlerContext,
  RaftMessageContext,
  RaftState,
} from './types';

/** Starts a pre-vote after an election timeout. */
export function startPreVote(s: RaftState, ctx: RaftHandlerContext): void {
  s.role = 'precandidate';
  s.votes = { [ctx.self]: true };
  ctx.becomes('precandidate', 'timeout');
  if (s.leaderHint !== null) setKnownLeader(s, null, ctx);
  resetElectionTimer(s, ctx);
  const { currentTerm, log } = s.stable;
  const voters = getOtherVoters(s, ctx);
  const request = {
    type: 'PreVote',
    term: currentTerm + 1,
    candidate: ctx.self,
    lastLogIndex: getLastLogIndex(log),
    lastLogTerm: getLastLogTerm(log),
  } as const;
  for (const voter of voters) ctx.send(voter, request);
  // A sole voter gets no replies, so it sends itself one.
  if (voters.length === 0) {
    ctx.send(ctx.self, { type: 'PreVoteReply', term: currentTerm + 1, granted: true });
  }
}

export function onPreVote(s: RaftState, m: PreVote, ctx: RaftMessageContext): void {
  if (shouldIgnoreVoteRequest(s, m.term, false, ctx)) return;
  const { currentTerm, votedFor } = s.stable;
  const isIgnored =
    ctx.given('PV7', ctx.params.ignoreStalePreVote === true) &&
    ctx.when('PV7', m.term < currentTerm, { asked: m.term, currentTerm });
  if (isIgnored) return;
  const { leaderHint: leader } = s;
  const backsOther = votedFor === null ? leader !== null : votedFor !== m.candidate;
  const isRejected =
    ctx.when('PV2', m.term < currentTerm, { asked: m.term, currentTerm }) ||
    (ctx.given('PV6', m.term === currentTerm, { asked: m.term, currentTerm }) &&
      ctx.when('PV6', backsOther, { votedFor, leader })) ||
    shouldRejectCandidateWithStaleLog('PV3', s, m, ctx) ||
    (ctx.given('PV4', ctx.params.preVoteReading === 'thesis') &&
      ctx.when('PV4', hasRecentLeaderContact(s, ctx.now, ctx.params), {
        role: s.role,
        leader: s.leaderHint,
      }));
  if (!isRejected) ctx.rule('PV5');
  const term = isRejected ? currentTerm : m.term;
  ctx.reply({ type: 'PreVoteReply', term, granted: !isRejected });
}

export function onPreVoteReply(s: RaftState, m: PreVoteReply, ctx: RaftMessageContext): void {
  // A granted pre-vote carries the proposed term, so only a rejection can update the current term.
  if (!m.granted && adoptHigherTerm(s, m.term, null, ctx)) {
    ctx.persist();
    return;
  }
  const { role } = s;
  const next = s.stable.currentTerm + 1;
  const isLate = role !== 'precandidate' || (m.granted && m.term !== next);
  if (ctx.when('PVR1', isLate, { role, answered: m.term, next })) return;

  const tally = recordVoteReply(s, m.granted, ctx);
  ctx.rule('PVR2', getVoteTallyCaptionValues(m.granted, tally));
  const { have: yes, needed } = tally.granted;
  const { have: left, needed: least } = tally.possible;
  if (ctx.when('PVR3', yes >= needed, { yes, needed })) {
    startRaftElection(s, 'preVoted', false, ctx);
  } else if (ctx.when('PVR4', left < least, { left, least })) {
    abandonLostElection(s, ctx);
  }
}
