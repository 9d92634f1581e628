/** Properties F5 to F7: the conditions under which a LOOKING server may decide on a leader. */
import type { NodeId, Step } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/collections/getOwnProperty';
import { formatNode } from '../../../lib/nodeNames';
import { formatRoundedTime } from '../../../lib/textFormats';
import { getListItem } from '../../../lib/collections/persistentList';
import { defineProperty } from '../../../properties/defineProperty';
import type { Outcome } from '../../../properties/defineProperty';
import { createRewindableMap } from '../../../properties/rewindableState';
import { getMajoritySize } from '../../../properties/stepAccessors';
import type { CheckerRunInfo } from '../../../properties/types';
import type { Params, ReceivedVote, Vote, VoteNotification, Votes } from '../protocol/types';
import { getDecision, getTransition } from './stateAccessors';
import type { Transition } from './stateAccessors';

type Rank = CheckerRunInfo['rank'];

/** Votes are ranked by epoch, then zxid, then server rank. */
function isBetterVote(a: Vote, b: Vote, rank: Rank): boolean {
  if (a.peerEpoch > b.peerEpoch) return true;
  if (a.peerEpoch < b.peerEpoch) return false;
  if (a.zxid !== b.zxid) return a.zxid > b.zxid;
  return rank(a.leader) > rank(b.leader);
}

const getVotesOfLookingServers = (votes: Votes): readonly ReceivedVote[] =>
  Object.values(votes).filter(({ state }) => state === 'LOOKING');

function getNotification(step: Step): VoteNotification | null {
  const { event, message } = step;
  if (event.kind === 'drop' || event.kind === 'arrive') return null;
  return message?.type === 'NOTIFICATION' ? (message as unknown as VoteNotification) : null;
}

/**
 * True if the server decided by counting votes itself, rather than by adopting an existing leader.
 */
function isDecidedByOwnCount(step: Step, { before }: Transition): boolean {
  const received = getNotification(step);
  return received === null || (received.state === 'LOOKING' && !before.finalizing);
}

function getInitialVote({ node, before }: Transition): Vote {
  const { currentEpoch, log } = before.stable;
  return {
    leader: node,
    zxid: getListItem(log, log.length - 1)?.zxid ?? 0,
    peerEpoch: currentEpoch,
  };
}

/** Checks a decision that a server reached by counting votes. */
function checkDecision(transition: Transition, all: readonly NodeId[], rank: Rank): Outcome {
  const { node, before, after } = transition;
  const { vote, round, recvset } = before;
  const known = getVotesOfLookingServers(recvset);
  // Count the servers that support this vote. A server that already follows a leader counts too, if
  // every field of its vote matches.
  const count = all.filter((id) => {
    const one = getOwnProperty(recvset, id);
    if (one === undefined || one.round !== round || one.leader !== vote.leader) return false;
    return one.zxid === vote.zxid && one.peerEpoch === vote.peerEpoch;
  }).length;
  if (after.vote.leader !== vote.leader)
    return `${formatNode(node)} voted for ${formatNode(vote.leader)} but decided on ${formatNode(after.vote.leader)}`;
  if (count < getMajoritySize(all))
    return `${formatNode(node)} decided on ${formatNode(vote.leader)} with only ${count} of ${all.length} votes`;
  const better = [...known, getInitialVote(transition)].find((one) =>
    isBetterVote(one, vote, rank),
  );
  if (better === undefined) return true;
  return `${formatNode(node)} decided on ${formatNode(vote.leader)} despite knowing of a better vote for ${formatNode(better.leader)}`;
}

export const electedByQuorum = defineProperty({
  id: 'F5',
  isInternal: true,
  claim: 'A server is elected only with votes from a quorum.',
  source: 'FastLeaderElection.java, lookForLeader and totalOrderPredicate',
  memory: ({ candidates, rank }) => ({ candidates, rank }),
  holds(step, { candidates, rank }) {
    const transition = getTransition(step);
    if (transition === null) return true;
    const { node, after } = transition;
    if (after.state === 'LOOKING') {
      const old = getVotesOfLookingServers(after.recvset).find(
        ({ round }) => round !== after.round,
      );
      if (old === undefined) return true;
      return `${formatNode(node)} counted a vote from round ${old.round} in round ${after.round}`;
    }
    const decided = getDecision(step);
    if (decided === null || !isDecidedByOwnCount(step, decided)) return true;
    return checkDecision(decided, candidates, rank);
  },
});

export const joinsOnlyConfirmedLeader = defineProperty({
  id: 'F6',
  isInternal: true,
  claim:
    'A server joins an existing leader only after both a quorum and the leader itself have confirmed the leadership.',
  source: 'FastLeaderElection.java, checkLeader',
  memory: ({ candidates }) => ({
    candidates,
    /**
     * The number of elections each server has started. Notifications from its earlier elections no
     * longer count.
     */
    electionCounts: createRewindableMap<NodeId, number>(),
    /** The votes and LEADING confirmations each server has received, keyed by election. */
    received: createRewindableMap<string, true>(),
  }),
  holds(step, { candidates, electionCounts, received }) {
    const transition = getTransition(step);
    if (transition === null) return true;
    const { node, before, after } = transition;
    const begins = after.state === 'LOOKING' && (before.state !== 'LOOKING' || before.round === 0);
    if (begins) electionCounts.set(node, (electionCounts.get(node) ?? 0) + 1);
    const key = (what: string): string => `${electionCounts.get(node) ?? 0} ${node} ${what}`;
    const vote = getNotification(step);
    if (vote !== null && step.from !== null) {
      received.set(key(`${step.from} for ${vote.leader}`), true);
      if (vote.state === 'LEADING') received.set(key(`${step.from} leads`), true);
    }
    if (getDecision(step) === null || isDecidedByOwnCount(step, transition)) return true;
    const { leader } = after.vote;
    if (leader === node) {
      const round = vote?.round ?? 0;
      if (round === before.round) return true;
      return `${formatNode(node)} considers itself elected based on a vote from round ${round}`;
    }
    if (received.get(key(`${leader} leads`)) !== true)
      return `${formatNode(node)} follows ${formatNode(leader)}, which has not confirmed that it is the leader`;
    const named = candidates.filter((id) => received.get(key(`${id} for ${leader}`))).length;
    if (named >= getMajoritySize(candidates)) return true;
    return `${formatNode(node)} follows ${formatNode(leader)}, which was named by only ${named} of the servers`;
  },
});

export const waitsForBetterVotes = defineProperty({
  id: 'F7',
  isInternal: true,
  claim: 'A server waits for better votes before it decides.',
  source: 'FastLeaderElection.java, finalizeWait',
  memory: ({ timeUnit }) => ({ timeUnit }),
  holds(step, { timeUnit }) {
    const transition = getTransition(step);
    if (transition === null) return true;
    const { node, before, after } = transition;
    const waits = (step.params as Params).finalizeWaitUs;
    if (after.state === 'LOOKING') {
      if (!after.finalizing || getNotification(step) === null) return true;
      const isSet = step.effects.some(
        (effect) => effect.do === 'setTimer' && effect.name === 'finalize' && effect.us >= waits,
      );
      if (isSet) return true;
      return `${formatNode(node)} did not wait ${formatRoundedTime(waits / 1000, timeUnit)} for better votes`;
    }
    if (getDecision(step) === null || !isDecidedByOwnCount(step, transition)) return true;
    const hasTimerFired = step.event.kind === 'timer' && step.event.timer?.name === 'finalize';
    if (before.finalizing && (hasTimerFired || step.byHand || step.event.kind === 'command'))
      return true;
    return `${formatNode(node)} decided without waiting for better votes`;
  },
});
