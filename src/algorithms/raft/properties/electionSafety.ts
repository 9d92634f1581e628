/**
 * Raft's election properties: at most one leader per term (R1), one vote per term (R6), and votes
 * only for up-to-date logs (R10).
 */
import type { NodeId, Step } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import type { Outcome } from '../../../properties/defineProperty';
import { createRewindableMap } from '../../../properties/rewindableState';
import type { RewindableMap } from '../../../properties/rewindableState';
import { SAFETY_ASSUMPTIONS } from './safetyAssumptions';
import { isMoreThanIdleHeartbeat } from './skipIdleHeartbeats';
import {
  countQuorum,
  getDurableState,
  getHandledMessage,
  getLastTerm,
  getNewLeaderTransition,
  getSentMessages,
  getTransition,
  isMajority,
} from './stateAccessors';
import type { Transition } from './stateAccessors';

export const electionSafety = defineProperty({
  id: 'R1',
  claim: 'Election Safety: at most one leader is elected in each term.',
  ...SAFETY_ASSUMPTIONS,
  source: 'Raft, Figure 3: Election Safety',
  subscribesTo: isMoreThanIdleHeartbeat,
  memory: () => ({ leaderOf: createRewindableMap<number, NodeId>() }),
  holds(step, { leaderOf }) {
    const leader = getNewLeaderTransition(step);
    if (leader === null) return true;
    const term = leader.after.stable.currentTerm;
    const first = leaderOf.get(term);
    if (first === undefined) leaderOf.set(term, leader.node);
    if (first === undefined || first === leader.node) return true;
    const why =
      leader.before.role === 'leader'
        ? `${formatNode(first)} was elected leader in term ${term}, but ${formatNode(leader.node)} also leads in that term`
        : `${formatNode(first)} and ${formatNode(leader.node)} were both elected leader in term ${term}`;
    return { why, nodes: [first, leader.node] };
  },
});

export const oneVotePerTerm = defineProperty({
  id: 'R6',
  isInternal: true,
  claim: 'A node votes for at most one candidate per term, even if it crashes.',
  ...SAFETY_ASSUMPTIONS,
  source: 'Raft §5.1, §5.2, Figure 2: persistent state',
  rules: ['RV4'],
  subscribesTo: isMoreThanIdleHeartbeat,
  memory: () => ({
    /** For each server, the highest term that it has persisted or used in a vote reply. */
    durableTerms: createRewindableMap<NodeId, number>(),
    /** The candidate that received the vote, keyed by term and voter. */
    votes: createRewindableMap<string, NodeId>(),
    /** Each server's disk contents when they were last checked. */
    disks: createRewindableMap<NodeId, object>(),
  }),
  holds(step, { durableTerms, votes, disks }) {
    const transition = getTransition(step);
    if (transition === null) return true;
    const { node, before, after } = transition;
    const term = after.stable.currentTerm;
    const durableTerm = durableTerms.get(node) ?? 0;
    const minTerm = Math.max(durableTerm, before.stable.currentTerm);
    if (term < minTerm) return `${formatNode(node)}'s term decreased from ${minTerm} to ${term}`;

    const disk = getDurableState(step, node);
    const replies = getSentMessages(step, 'RequestVoteReply');
    // A crash may roll back a term that was neither persisted nor used in a reply.
    const usedTerm = Math.max(disk.currentTerm, ...replies.map(({ message }) => message.term));
    if (usedTerm > durableTerm) durableTerms.set(node, usedTerm);

    for (const { to, message } of replies) {
      const outcome = !message.granted || recordVote(votes, node, message.term, to);
      if (outcome !== true) return outcome;
    }
    if (disks.get(node) === disk) return true;
    disks.set(node, disk);
    return disk.votedFor === null || recordVote(votes, node, disk.currentTerm, disk.votedFor);
  },
});

function recordVote(
  votes: RewindableMap<string, NodeId>,
  voter: NodeId,
  term: number,
  candidate: NodeId,
): Outcome {
  const key = `${term} ${voter}`;
  const first = votes.get(key);
  if (first === undefined) votes.set(key, candidate);
  if (first === undefined || first === candidate) return true;
  const why = `${formatNode(voter)} voted for both ${formatNode(first)} and ${formatNode(candidate)} in term ${term}`;
  return { why, nodes: [voter, first, candidate] };
}

export const electionRestriction = defineProperty({
  id: 'R10',
  isInternal: true,
  claim:
    'Election restriction: every leader is elected by a majority of voters whose logs are no more up-to-date than its own.',
  source: 'Raft §5.2, §5.4.1',
  rules: ['RV4'],
  isAboutLogs: true,
  subscribesTo: isMoreThanIdleHeartbeat,
  memory: ({ candidates }) => ({
    candidates,
    /** Granted votes, keyed by term, voter and candidate. */
    granted: createRewindableMap<string, true>(),
  }),
  holds(step, { candidates, granted }) {
    const transition = getTransition(step);
    if (transition === null) return true;
    const { node, after } = transition;
    for (const { to, message } of getSentMessages(step, 'RequestVoteReply')) {
      if (message.granted) granted.set(`${message.term} ${node} ${to}`, true);
    }
    const outcome = checkCandidateLog(step, transition);
    if (outcome !== true) return outcome;

    if (getNewLeaderTransition(step) === null || step.event.kind === 'start') return true;
    const term = after.stable.currentTerm;
    const own = getDurableState(step, node);
    const votedForSelf = own.votedFor === node && own.currentTerm === term;
    const yes = candidates.filter((voter) =>
      voter === node ? votedForSelf : granted.get(`${term} ${voter} ${node}`),
    );
    const quorum = countQuorum(after.members, yes);
    if (isMajority(quorum)) return true;
    return `${formatNode(node)} became the leader of term ${term} with only ${quorum.have} of ${quorum.voters} votes`;
  },
});

/** A new vote must go to a candidate whose log is at least as up-to-date as the voter's. */
function checkCandidateLog(step: Step, { node, before, after }: Transition): Outcome {
  const request = getHandledMessage(step, 'RequestVote');
  if (request === null) return true;
  const { term, candidate, lastLogTerm, lastLogIndex } = request;
  const { currentTerm, votedFor, log } = after.stable;
  const isNew = before.stable.votedFor !== candidate || before.stable.currentTerm !== currentTerm;
  if (votedFor !== candidate || !isNew || term !== currentTerm) return true;
  const ownTerm = getLastTerm(log);
  if (lastLogTerm === ownTerm ? lastLogIndex >= log.length : lastLogTerm > ownTerm) return true;
  const candidateLog = `term ${lastLogTerm}, index ${lastLogIndex}`;
  const why = `${formatNode(node)} voted for ${formatNode(candidate)} (${candidateLog}) although its own log is more up-to-date (term ${ownTerm}, index ${log.length})`;
  return { why, nodes: [node, candidate] };
}
