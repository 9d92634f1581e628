/** Properties F5 to F7: the conditions under which a LOOKING server may decide on a leader. */
import type { NodeId, Step } from '../../../engine/protocol';
import type { VoteNotification, FleVote } from '../protocol/types';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
  createStatelessChecker,
} from '../../../properties/rewindableState';
import type { Violation, Property, CheckerRunInfo } from '../../../properties/types';
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { formatClause } from '../../../lib/nodeNames';
import type { FleServerTransition } from './stateAccessors';
import {
  isBetterVote,
  getElectionDecisionTransition,
  getLastLogEntry,
  getVotesOfLookingServers,
  getFleParams,
  getFleServerTransition,
} from './stateAccessors';
import { getMajoritySize } from '../../../properties/stepAccessors';

type Rank = CheckerRunInfo['rank'];

function getNotification(step: Step): VoteNotification | null {
  const { event, message } = step;
  if (event.kind === 'drop' || event.kind === 'arrive') return null;
  return message?.type === 'NOTIFICATION' ? (message as unknown as VoteNotification) : null;
}

/**
 * True if the server decided by counting votes itself, rather than by adopting an existing leader.
 */
function isDecidedByOwnCount(step: Step, { before }: FleServerTransition): boolean {
  const received = getNotification(step);
  return received === null || (received.state === 'LOOKING' && !before.finalizing);
}

function getInitialVote({ node, before }: FleServerTransition): FleVote {
  const { currentEpoch, log } = before.stable;
  return { leader: node, zxid: getLastLogEntry(log)?.zxid ?? 0, peerEpoch: currentEpoch };
}

/**
 * Checks a decision that a server reached by counting votes. Returns null if the decision is valid.
 */
function checkDecision(
  step: Step,
  transition: FleServerTransition,
  all: readonly NodeId[],
  rank: Rank,
): Violation | null {
  const { node, before, after } = transition;
  const { vote, round, recvset } = before;
  const known = getVotesOfLookingServers(recvset, all);
  // Count the servers that support this vote. A server that already follows a leader counts too, if
  // every field of its vote matches.
  const count = all.filter((id) => {
    const one = getOwnProperty(recvset, id);
    if (one === undefined || one.round !== round || one.leader !== vote.leader) return false;
    return one.zxid === vote.zxid && one.peerEpoch === vote.peerEpoch;
  }).length;
  if (after.vote.leader !== vote.leader) {
    return createViolation(
      step,
      formatClause`${node} voted for ${vote.leader} but decided on ${after.vote.leader}`,
      [node],
    );
  }
  if (count < getMajoritySize(all)) {
    const why = formatClause`${node} decided on ${vote.leader} with only ${count} of ${all.length} votes`;
    return createViolation(step, why, [node]);
  }
  const better = [...known, getInitialVote(transition)].find((one) =>
    isBetterVote(one, vote, rank),
  );
  if (better === undefined) return null;
  const why = formatClause`${node} decided on ${vote.leader} despite knowing of a better vote for ${better.leader}`;
  return createViolation(step, why, [node]);
}

export const bestVoteWithQuorumProperty: Property = {
  id: 'F5',
  kind: 'MUST',
  isInternal: true,
  claim: 'A server is elected only with votes from a quorum.',
  assumes: '',
  source: 'FastLeaderElection.java, lookForLeader and totalOrderPredicate',
  start: ({ candidates, rank }) =>
    createStatelessChecker((step) => {
      const transition = getFleServerTransition(step);
      if (transition === null) return null;
      const { node, after } = transition;
      if (after.state === 'LOOKING') {
        const old = getVotesOfLookingServers(after.recvset, candidates).find(
          ({ round }) => round !== after.round,
        );
        if (old === undefined) return null;
        const why = formatClause`${node} counted a vote from round ${old.round} in round ${after.round}`;
        return createViolation(step, why, [node]);
      }
      const decided = getElectionDecisionTransition(step);
      if (decided === null || !isDecidedByOwnCount(step, decided)) return null;
      return checkDecision(step, decided, candidates, rank);
    }),
};

export const joinsOnlyConfirmedLeaderProperty: Property = {
  id: 'F6',
  kind: 'MUST',
  isInternal: true,
  claim:
    'A server joins an existing leader only after both a quorum and the leader itself have confirmed the leadership.',
  assumes: '',
  source: 'FastLeaderElection.java, checkLeader',
  start: ({ candidates }) => {
    /**
     * The number of elections each server has started. Notifications from its earlier elections no
     * longer count.
     */
    const electionCounts = createRewindableMap<NodeId, number>();
    /** The votes and LEADING confirmations each server has received, keyed by election. */
    const received = createRewindableMap<string, true>();
    const key = (node: NodeId, what: string): string =>
      `${node} ${electionCounts.get(node) ?? 0} ${what}`;
    const checkJoin = (
      step: Step,
      { node, before, after }: FleServerTransition,
    ): Violation | null => {
      const { leader } = after.vote;
      if (leader === node) {
        const round = getNotification(step)?.round ?? 0;
        if (round === before.round) return null;
        const why = formatClause`${node} considers itself elected based on a vote from round ${round}`;
        return createViolation(step, why, [node]);
      }
      if (received.get(key(node, `${leader} leads`)) !== true) {
        const why = formatClause`${node} follows ${leader}, which has not confirmed that it is the leader`;
        return createViolation(step, why, [node]);
      }
      const named = candidates.filter((id) =>
        received.get(key(node, `${id} for ${leader}`)),
      ).length;
      if (named >= getMajoritySize(candidates)) return null;
      return createViolation(
        step,
        formatClause`${node} follows ${leader}, which was named by only ${named} of the servers`,
        [node],
      );
    };
    return createStatefulChecker([electionCounts, received], {
      see: (step) => {
        const transition = getFleServerTransition(step);
        if (transition === null) return null;
        const { node, before, after } = transition;
        const begins =
          after.state === 'LOOKING' && (before.state !== 'LOOKING' || before.round === 0);
        if (begins) electionCounts.set(node, (electionCounts.get(node) ?? 0) + 1);
        const vote = getNotification(step);
        if (vote !== null && step.from !== null) {
          received.set(key(node, `${step.from} for ${vote.leader}`), true);
          if (vote.state === 'LEADING') received.set(key(node, `${step.from} leads`), true);
        }
        const decided = getElectionDecisionTransition(step);
        return decided !== null && !isDecidedByOwnCount(step, decided)
          ? checkJoin(step, decided)
          : null;
      },
    });
  },
};

export const waitsForBetterVotesProperty: Property = {
  id: 'F7',
  kind: 'MUST',
  isInternal: true,
  claim: 'A server waits for better votes before it decides.',
  assumes: '',
  source: 'FastLeaderElection.java, finalizeWait',
  start: () =>
    createStatelessChecker((step) => {
      const transition = getFleServerTransition(step);
      if (transition === null) return null;
      const { node, before, after } = transition;
      const waits = getFleParams(step).finalizeWaitUs;
      if (after.state === 'LOOKING') {
        if (!after.finalizing || getNotification(step) === null) return null;
        const isSet = step.effects.some(
          (effect) => effect.do === 'setTimer' && effect.name === 'finalize' && effect.us >= waits,
        );
        if (isSet) return null;
        return createViolation(
          step,
          formatClause`${node} did not wait ${waits / 1000} ms for better votes`,
          [node],
        );
      }
      if (getElectionDecisionTransition(step) === null || !isDecidedByOwnCount(step, transition))
        return null;
      const hasTimerFired = step.event.kind === 'timer' && step.event.timer?.name === 'finalize';
      if (before.finalizing && (hasTimerFired || step.byHand || step.event.kind === 'command'))
        return null;
      return createViolation(step, formatClause`${node} decided without waiting for better votes`, [
        node,
      ]);
    }),
};
