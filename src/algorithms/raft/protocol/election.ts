/** Leader election: RequestVote and its replies (Raft §5.2 and §5.4.1). */
import { shouldIgnoreVoteRequest } from './checkQuorumAndLease';
import { isLogUpToDate, getLastLogIndex, getLastLogTerm } from './log';
import { getOtherVoters } from './clusterConfiguration';
import { becomeLeader } from './leaderReplication';
import {
  abandonLostElection,
  setKnownLeader,
  resetElectionTimer,
  adoptHigherTerm,
  doesHigherTermResetTimer,
} from './termHandling';
import { recordVoteReply, getVoteTallyCaptionValues } from './voteCounting';
import type {
  RaftHandlerContext,
  RaftMessageContext,
  RaftState,
  RequestVote,
  RequestVoteReply,
} from './types';

/**
 * Starts a new term as a candidate, after an election timeout, a successful pre-vote or a
 * TimeoutNow.
 */
export function startRaftElection(
  s: RaftState,
  why: 'timeout' | 'preVoted' | 'told',
  transfer: boolean,
  ctx: RaftHandlerContext,
): void {
  ctx.rule('E1');
  s.stable.currentTerm += 1;
  s.stable.votedFor = ctx.self;
  s.role = 'candidate';
  s.votes = { [ctx.self]: true };
  ctx.becomes('candidate', why);
  ctx.attempt(s.stable.currentTerm);
  if (s.leaderHint !== null) setKnownLeader(s, null, ctx);
  resetElectionTimer(s, ctx);

  ctx.rule('E2');
  const { currentTerm, log } = s.stable;
  const voters = getOtherVoters(s, ctx);
  const request = {
    type: 'RequestVote',
    term: currentTerm,
    candidate: ctx.self,
    lastLogIndex: getLastLogIndex(log),
    lastLogTerm: getLastLogTerm(log),
    ...(transfer && { transfer }),
  } as const;
  for (const voter of voters) ctx.send(voter, request);
  // Vote requests may be sent before this disk write completes. That is safe because the node
  // handles no replies until its own vote is on disk.
  ctx.persist();
  // A sole voter gets no replies, so it sends itself one that arrives once its vote is on disk.
  if (voters.length === 0) {
    ctx.send(ctx.self, { type: 'RequestVoteReply', term: currentTerm, granted: true });
  }
}

export function onRequestVote(s: RaftState, m: RequestVote, ctx: RaftMessageContext): void {
  if (shouldIgnoreVoteRequest(s, m.term, m.transfer === true, ctx)) return;
  const resetsOnNewTerm = doesHigherTermResetTimer(s, ctx.params);
  const termIsNew = adoptHigherTerm(s, m.term, null, ctx);
  const { currentTerm, votedFor } = s.stable;
  if (ctx.when('RV1', m.term < currentTerm, { asked: m.term, currentTerm })) {
    ctx.reply({ type: 'RequestVoteReply', term: currentTerm, granted: false });
    return;
  }

  const hasVotedForOther = votedFor !== null && votedFor !== m.candidate;
  const granted =
    !ctx.when('RV3', hasVotedForOther, { votedFor }) &&
    !shouldRejectCandidateWithStaleLog('RV2', s, m, ctx);
  if (granted) {
    ctx.rule('RV4');
    s.stable.votedFor = m.candidate;
    if (!(termIsNew && resetsOnNewTerm)) resetElectionTimer(s, ctx);
  }
  if (termIsNew || s.stable.votedFor !== votedFor) ctx.persist();
  ctx.reply({ type: 'RequestVoteReply', term: currentTerm, granted });
}

/**
 * Returns true if the candidate's log is less up-to-date than the voter's (Raft §5.4.1). The check
 * is recorded under `rule` for display.
 */
export function shouldRejectCandidateWithStaleLog(
  rule: 'RV2' | 'PV3',
  { stable: { log } }: RaftState,
  { lastLogTerm, lastLogIndex }: Pick<RequestVote, 'lastLogTerm' | 'lastLogIndex'>,
  ctx: RaftHandlerContext,
): boolean {
  return ctx.when(rule, !isLogUpToDate(lastLogIndex, lastLogTerm, log), {
    askedTerm: lastLogTerm,
    askedIndex: lastLogIndex,
    ownTerm: getLastLogTerm(log),
    ownIndex: getLastLogIndex(log),
  });
}

export function onRequestVoteReply(
  s: RaftState,
  m: RequestVoteReply,
  ctx: RaftMessageContext,
): void {
  if (adoptHigherTerm(s, m.term, null, ctx)) {
    ctx.persist();
    return;
  }
  const { role } = s;
  const { currentTerm } = s.stable;
  const isLate = role !== 'candidate' || m.term < currentTerm;
  if (ctx.when('RVR1', isLate, { role, asked: m.term, currentTerm })) return;

  const tally = recordVoteReply(s, m.granted, ctx);
  ctx.rule('RVR2', getVoteTallyCaptionValues(m.granted, tally));
  const { have: yes, needed } = tally.granted;
  const { have: left, needed: least } = tally.possible;
  if (ctx.when('RVR3', yes >= needed, { yes, needed })) {
    becomeLeader(s, 'majority', ctx);
  } else if (ctx.when('RVR4', left < least, { left, least })) {
    abandonLostElection(s, ctx);
  }
}
