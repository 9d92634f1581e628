/**
 * Raft's election properties: at most one leader per term (R1), one vote per term (R6), and votes
 * only for up-to-date logs (R10).
 */
import type { NodeId, Step } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import type { Violation, Property } from '../../../properties/types';
import { RAFT_SAFETY_ASSUMPTIONS_TEXT, explainBrokenSafetyAssumption } from './safetyAssumptions';
import { isMoreThanIdleHeartbeat } from './skipIdleHeartbeats';
import {
  getHandledMessage,
  isMajority,
  getNewLeaderTransition,
  getDurableState,
  getSentMessages,
  countQuorumProgress,
  getRaftNodeTransition,
} from './stateAccessors';
import type { RaftNodeTransition } from './stateAccessors';

export const electionSafetyProperty: Property = {
  id: 'R1',
  kind: 'MUST',
  claim: 'Election Safety: at most one leader is elected in each term.',
  assumes: RAFT_SAFETY_ASSUMPTIONS_TEXT,
  unless: explainBrokenSafetyAssumption,
  source: 'Raft, Figure 3: Election Safety',
  subscribesTo: isMoreThanIdleHeartbeat,
  start: () => {
    const leaderOf = createRewindableMap<number, NodeId>();
    return createStatefulChecker([leaderOf], {
      see: (step) => {
        const leader = getNewLeaderTransition(step);
        if (leader === null) return null;
        const term = leader.after.stable.currentTerm;
        const first = leaderOf.get(term);
        if (first === undefined) leaderOf.set(term, leader.node);
        if (first === undefined || first === leader.node) return null;
        const why =
          leader.before?.role === 'leader'
            ? formatClause`${first} was elected leader in term ${term}, but ${leader.node} also leads in that term`
            : formatClause`${first} and ${leader.node} were both elected leader in term ${term}`;
        return createViolation(step, why, [first, leader.node]);
      },
    });
  },
};

export const oneVotePerTermProperty: Property = {
  id: 'R6',
  kind: 'MUST',
  isInternal: true,
  claim: 'A node votes for at most one candidate per term, even if it crashes.',
  assumes: RAFT_SAFETY_ASSUMPTIONS_TEXT,
  unless: explainBrokenSafetyAssumption,
  source: 'Raft §5.1, §5.2, Figure 2: persistent state',
  subscribesTo: isMoreThanIdleHeartbeat,
  start: () => {
    /** For each server, the highest term that it has persisted or used in a vote reply. */
    const durableTerms = createRewindableMap<NodeId, number>();
    /** The candidate that received the vote, keyed by term and voter. */
    const votes = createRewindableMap<string, NodeId>();
    /** Each server's disk contents when they were last checked. */
    const disks = createRewindableMap<NodeId, object>();

    const checkTerm = (
      step: Step,
      { node, before, after }: RaftNodeTransition,
    ): Violation | null => {
      const term = after.stable.currentTerm;
      const durableTerm = durableTerms.get(node) ?? 0;
      const minTerm = Math.max(durableTerm, before.stable.currentTerm);
      if (term < minTerm)
        return createViolation(
          step,
          formatClause`${node}'s term decreased from ${minTerm} to ${term}`,
          [node],
        );
      // A crash may roll back a term that was neither persisted nor used in a reply.
      let now = Math.max(durableTerm, getDurableState(step, node).currentTerm);
      for (const reply of getSentMessages(step, 'RequestVoteReply'))
        now = Math.max(now, reply.message.term);
      if (now > durableTerm) durableTerms.set(node, now);
      return null;
    };

    const recordVote = (
      step: Step,
      voter: NodeId,
      term: number,
      candidate: NodeId,
    ): Violation | null => {
      const key = `${term} ${voter}`;
      const first = votes.get(key);
      if (first === undefined) votes.set(key, candidate);
      if (first === undefined || first === candidate) return null;
      const why = formatClause`${voter} voted for both ${first} and ${candidate} in term ${term}`;
      return createViolation(step, why, [voter, first, candidate]);
    };

    return createStatefulChecker([durableTerms, votes, disks], {
      see: (step) => {
        const transition = getRaftNodeTransition(step);
        if (transition === null) return null;
        const termViolation = checkTerm(step, transition);
        if (termViolation !== null) return termViolation;
        for (const { to, message } of getSentMessages(step, 'RequestVoteReply')) {
          const violation = message.granted
            ? recordVote(step, transition.node, message.term, to)
            : null;
          if (violation !== null) return violation;
        }
        const disk = getDurableState(step, transition.node);
        if (disks.get(transition.node) === disk) return null;
        disks.set(transition.node, disk);
        if (disk.votedFor === null) return null;
        return recordVote(step, transition.node, disk.currentTerm, disk.votedFor);
      },
    });
  },
};

/** True if the candidate's log is at least as up-to-date as the voter's. */
function isAtLeastAsUpToDate(
  request: { readonly lastLogTerm: number; readonly lastLogIndex: number },
  ownTerm: number,
  ownIndex: number,
): boolean {
  if (request.lastLogTerm !== ownTerm) return request.lastLogTerm > ownTerm;
  return request.lastLogIndex >= ownIndex;
}

export const electionRestrictionProperty: Property = {
  id: 'R10',
  kind: 'MUST',
  isInternal: true,
  claim:
    'Election restriction: every leader is elected by a majority of voters whose logs are no more up-to-date than its own.',
  assumes: '',
  source: 'Raft §5.2, §5.4.1',
  subscribesTo: isMoreThanIdleHeartbeat,
  start: (run) => {
    const granted = createRewindableMap<string, boolean>();

    const checkVote = (
      step: Step,
      { node, before, after }: RaftNodeTransition,
    ): Violation | null => {
      const request = getHandledMessage(step, 'RequestVote');
      if (request === null || after.stable.votedFor !== request.candidate) return null;
      const isNew =
        before.stable.votedFor !== request.candidate ||
        before.stable.currentTerm !== after.stable.currentTerm;
      if (!isNew || request.term !== after.stable.currentTerm) return null;
      const { log } = after.stable;
      const last = log.chunks[log.chunks.length - 1];
      const ownTerm = last?.[last.length - 1]?.term ?? 0;
      if (isAtLeastAsUpToDate(request, ownTerm, log.length)) return null;
      const candidateLog = `term ${request.lastLogTerm}, index ${request.lastLogIndex}`;
      const why = formatClause`${node} voted for ${request.candidate} (${candidateLog}) although its own log is more up-to-date (term ${ownTerm}, index ${log.length})`;
      return createViolation(step, why, [node, request.candidate]);
    };

    const checkLeader = (step: Step): Violation | null => {
      const leader = getNewLeaderTransition(step);
      if (leader === null || step.event.kind === 'start') return null;
      const term = leader.after.stable.currentTerm;
      const own = getDurableState(step, leader.node);
      const votedForSelf = own.votedFor === leader.node && own.currentTerm === term;
      const yes = run.candidates.filter((voter) =>
        voter === leader.node ? votedForSelf : granted.get(`${term} ${voter} ${leader.node}`),
      );
      const quorum = countQuorumProgress(leader.after.members, yes);
      if (isMajority(quorum)) return null;
      const why = formatClause`${leader.node} became the leader of term ${term} with only ${quorum.have} of ${quorum.voters} votes`;
      return createViolation(step, why, [leader.node]);
    };

    return createStatefulChecker([granted], {
      see: (step) => {
        const transition = getRaftNodeTransition(step);
        if (transition === null) return null;
        for (const { to, message } of getSentMessages(step, 'RequestVoteReply')) {
          if (message.granted) granted.set(`${message.term} ${transition.node} ${to}`, true);
        }
        return checkVote(step, transition) ?? checkLeader(step);
      },
    });
  },
};
