/**
 * Test checks that verify the captions of ZooKeeper's Fast Leader Election against votes, epochs
 * and logs.
 */
import type { FleState, ReceivedVote, Votes } from '../../protocol/types';
import type { CaptionClaim, ClaimContext } from '../../../../narration/testing/captionClaim';
import {
  believesItIsLeader,
  getMajoritySize,
  getNodeSnapshot,
  getRecipients,
} from '../../../../narration/testing/captionClaim';
import { servingClaims } from './servingClaims';
import {
  NODE_PATTERN,
  NUMBER_PATTERN,
  ZXID_PATTERN,
  globalRegex,
  getSteppingNode,
  getSender,
  getFleParams,
  getStateBefore,
  getStateAfter,
  getReceivedMessage,
  isReceivedMessageType,
  formatLastZxid,
  isJoiningLeader,
} from './claimHelpers';

const isLookingInRound = (context: ClaimContext, round: string): boolean =>
  getStateAfter(context).state === 'LOOKING' &&
  getStateAfter(context).round === Number(round) &&
  getStateAfter(context).vote.leader === getSteppingNode(context);

/** Counts the received votes that match the server's current vote. */
function countMatchingVotes({ vote, round, recvset }: FleState): number {
  return Object.values(recvset).filter(
    (one) =>
      one.leader === vote.leader &&
      one.zxid === vote.zxid &&
      one.round === round &&
      one.peerEpoch === vote.peerEpoch,
  ).length;
}

/** Counts the votes for `leader`, including the one just received. */
function countVotesFor(
  votes: Votes,
  received: ReceivedVote,
  sender: string,
  leader: string,
): number {
  const all = { ...votes, [sender]: received };
  return Object.values(all).filter((one) => one.leader === leader).length;
}

/** Returns true if a quorum and the leader itself have confirmed the leader. */
function isConfirmed(context: ClaimContext, leader: string): boolean {
  const received = getReceivedMessage(context) as unknown as ReceivedVote;
  const { recvset, outofelection } = getStateBefore(context);
  const known = [recvset, outofelection].map((votes) =>
    countVotesFor(votes, received, getSender(context), leader),
  );
  if (Math.max(...known) < getMajoritySize(context)) return false;
  if (leader === getSteppingNode(context)) return received.round === getStateBefore(context).round;
  const leaderVotes = [
    recvset[leader],
    outofelection[leader],
    getSender(context) === leader ? received : undefined,
  ];
  return leaderVotes.some((vote) => vote?.state === 'LEADING');
}

const isElected = (context: ClaimContext, node: string): boolean =>
  getSteppingNode(context) === node &&
  getNodeSnapshot(context.now, node).role === 'elected' &&
  !believesItIsLeader(context.now, node);

const lookingClaims: readonly CaptionClaim[] = [
  {
    words: globalRegex(`^${NODE_PATTERN} (starts|restarts) in the LOOKING state`),
    holds: (context, node, how) =>
      getSteppingNode(context) === node &&
      context.step?.event.kind === (how === 'starts' ? 'start' : 'restart'),
  },
  {
    words: globalRegex(`in the LOOKING state and votes for itself in round ${NUMBER_PATTERN}`),
    holds: (context, round = '') => isLookingInRound(context, round),
  },
  {
    words: globalRegex(`returns to LOOKING in round ${NUMBER_PATTERN}\\.`),
    holds: (context, round = '') => isLookingInRound(context, round),
  },
  {
    words: globalRegex(`last zxid on disk: ${ZXID_PATTERN}\\)\\.$`),
    holds: (context, zxid) => formatLastZxid(getStateAfter(context)) === zxid,
  },
  {
    words: globalRegex(`^${NODE_PATTERN} times out waiting to hear from ${NODE_PATTERN}`),
    holds: (context, node = '', leader) =>
      getStateBefore(context).vote.leader === leader &&
      getNodeSnapshot(context.was, node).role !== 'looking' &&
      context.step?.event.timer?.name === 'syncLimit',
  },
  {
    words: globalRegex(`^${NODE_PATTERN} stops following ${NODE_PATTERN} and`),
    holds: (context, _node, leader) =>
      getStateBefore(context).state === 'FOLLOWING' &&
      getStateBefore(context).vote.leader === leader,
  },
  {
    words: globalRegex(`^${NODE_PATTERN} times out while trying to join ${NODE_PATTERN}`),
    holds: (context, node = '', leader) =>
      getNodeSnapshot(context.was, node).role === 'joining' &&
      getStateBefore(context).vote.leader === leader,
  },
  {
    words: globalRegex(`^${NODE_PATTERN} was elected, but too few`),
    holds: (context, node = '') => getNodeSnapshot(context.was, node).role === 'elected',
  },
  {
    words: globalRegex(`^${NODE_PATTERN} has closed the connection, so ${NODE_PATTERN}`),
    holds: (context, leader, node) =>
      isReceivedMessageType(context, 'CLOSE') &&
      getSender(context) === leader &&
      getSteppingNode(context) === node,
  },
  {
    words: globalRegex(
      `has lost contact with a quorum \\(${NUMBER_PATTERN} of ${NUMBER_PATTERN} servers\\), so it steps down`,
    ),
    holds: (context, needed, voters) =>
      getNodeSnapshot(context.was, getSteppingNode(context)).role === 'leading' &&
      getMajoritySize(context) === Number(needed) &&
      context.ids.length === Number(voters),
  },
  {
    words: globalRegex(
      `^${NODE_PATTERN} proposes epoch ${NUMBER_PATTERN}, but ${NODE_PATTERN} has already accepted epoch ${NUMBER_PATTERN}`,
    ),
    holds: (context, leader, epoch, _node, accepted) =>
      getSender(context) === leader &&
      getReceivedMessage(context)?.['epoch'] === Number(epoch) &&
      getStateBefore(context).stable.acceptedEpoch === Number(accepted) &&
      Number(epoch) < Number(accepted),
  },
  {
    words: globalRegex(`^An earlier message from ${NODE_PATTERN} never reached ${NODE_PATTERN}`),
    holds: (context, leader, node) =>
      getSender(context) === leader && getSteppingNode(context) === node,
  },
];

const votes: readonly CaptionClaim[] = [
  {
    words: globalRegex(
      `is already in round ${NUMBER_PATTERN}, so ${NODE_PATTERN} discards .* votes for ${NODE_PATTERN}\\.$`,
    ),
    holds: (context, round, _node, leader) =>
      getStateBefore(context).round < Number(round) &&
      getStateAfter(context).round === Number(round) &&
      getStateAfter(context).vote.leader === leader,
  },
  {
    words: globalRegex(
      `^${NODE_PATTERN} sends a better vote, so ${NODE_PATTERN} now votes for ${NODE_PATTERN}`,
    ),
    holds: (context, sender, node = '', leader = '') =>
      getSender(context) === sender &&
      getStateAfter(context).vote.leader === leader &&
      getReceivedMessage(context)?.['leader'] === leader &&
      getRecipients(context, 'NOTIFICATION', (message) => message['leader'] === leader).length >=
        context.ids.filter((id) => id !== node).length,
  },
  {
    words: globalRegex(`^${NODE_PATTERN} counts its own vote for ${NODE_PATTERN}`),
    holds: (context, node, leader) =>
      getSender(context) === node && getReceivedMessage(context)?.['leader'] === leader,
  },
  {
    words: globalRegex(
      `^${NODE_PATTERN} votes for ${NODE_PATTERN}, which matches ${NODE_PATTERN}’s vote`,
    ),
    holds: (context, sender, leader) =>
      getSender(context) === sender &&
      getReceivedMessage(context)?.['leader'] === leader &&
      getStateAfter(context).vote.leader === leader,
  },
  {
    words: globalRegex(
      `^${NODE_PATTERN} votes for ${NODE_PATTERN}, but ${NODE_PATTERN} keeps its vote for ${NODE_PATTERN}`,
    ),
    holds: (context, sender, leader, node, own) =>
      getSender(context) === sender &&
      getReceivedMessage(context)?.['leader'] === leader &&
      getSteppingNode(context) === node &&
      getStateAfter(context).vote.leader === own,
  },
  {
    words: globalRegex(
      `^${NUMBER_PATTERN} of ${NUMBER_PATTERN} servers vote for ${NODE_PATTERN}, forming a quorum`,
    ),
    holds: (context, count, voters, leader) =>
      countMatchingVotes(getStateAfter(context)) === Number(count) &&
      Number(count) >= getMajoritySize(context) &&
      context.ids.length === Number(voters) &&
      getStateAfter(context).vote.leader === leader,
  },
  {
    words: globalRegex(`waits (?:another )?${NUMBER_PATTERN} ms(?: for a better|\\.)`),
    holds: (context, ms) =>
      getStateAfter(context).finalizing &&
      Math.round(getFleParams(context).finalizeWaitUs / 1000) === Number(ms),
  },
  {
    words: globalRegex(
      `^${NODE_PATTERN} also votes for ${NODE_PATTERN}, which already has a quorum`,
    ),
    holds: (context, node, leader) =>
      getSender(context) === node &&
      getReceivedMessage(context)?.['leader'] === leader &&
      countMatchingVotes(getStateAfter(context)) >= getMajoritySize(context),
  },
  {
    words: globalRegex(`^${NODE_PATTERN} receives its own vote for ${NODE_PATTERN}`),
    holds: (context, node, leader) =>
      getSender(context) === node && getReceivedMessage(context)?.['leader'] === leader,
  },
  {
    words: globalRegex(
      `still in round ${NUMBER_PATTERN}, so ${NODE_PATTERN} replies with its own vote from round ${NUMBER_PATTERN}`,
    ),
    holds: (context, asked, _node, round) =>
      getReceivedMessage(context)?.['round'] === Number(asked) &&
      Number(asked) < Number(round) &&
      getRecipients(
        context,
        'NOTIFICATION',
        (message) => message['round'] === Number(round),
      ).includes(getSender(context)),
  },
  {
    words: globalRegex(
      `resends its vote for ${NODE_PATTERN}\\. The next timeout is ${NUMBER_PATTERN} ms`,
    ),
    holds: (context, leader, ms) =>
      getStateAfter(context).vote.leader === leader &&
      getRecipients(context, 'NOTIFICATION').length > 0 &&
      Math.round(getStateAfter(context).notTimeoutUs / 1000) === Number(ms),
  },
  {
    words: globalRegex(`^${NODE_PATTERN} reports that it (is the leader|follows)`),
    holds: (context, sender, how) =>
      getSender(context) === sender &&
      getReceivedMessage(context)?.['state'] === (how === 'follows' ? 'FOLLOWING' : 'LEADING') &&
      getStateAfter(context).state === 'LOOKING',
  },
  {
    words: globalRegex(
      `^${NODE_PATTERN} is LOOKING, so n\\d+ replies that it (is the leader|follows n\\d+)`,
    ),
    holds: (context, whom = '', how = '') =>
      getReceivedMessage(context)?.['state'] === 'LOOKING' &&
      getRecipients(context, 'NOTIFICATION', ({ state, leader }) =>
        how.startsWith('is ') ? state === 'LEADING' : how === `follows ${String(leader)}`,
      ).includes(whom),
  },
];

const decisionClaims: readonly CaptionClaim[] = [
  {
    words: globalRegex('^No better vote arrived in time'),
    holds: (context) =>
      getStateBefore(context).finalizing && context.step?.event.timer?.name === 'finalize',
  },
  {
    words: globalRegex(`settles on ${NODE_PATTERN} and sends it FOLLOWERINFO`),
    holds: (context, leader = '') =>
      isJoiningLeader(context, leader) && getStateBefore(context).vote.leader === leader,
  },
  {
    words: globalRegex(`so ${NODE_PATTERN} sends FOLLOWERINFO to join ${NODE_PATTERN}\\.`),
    holds: (context, node, leader = '') =>
      getSteppingNode(context) === node && isJoiningLeader(context, leader),
  },
  {
    words: globalRegex(
      `^${NODE_PATTERN} is connected to ${NODE_PATTERN} and is waiting to synchronize`,
    ),
    holds: (context, node, leader) =>
      getSteppingNode(context) === node &&
      getStateAfter(context).vote.leader === leader &&
      getStateAfter(context).zab === 'SYNCHRONIZATION',
  },
  {
    words: globalRegex('is elected, but becomes the leader only after a quorum joins it'),
    holds: (context) => isElected(context, getSteppingNode(context)),
  },
  {
    words: globalRegex(`^A quorum has elected ${NODE_PATTERN}`),
    holds: (context, leader = '') => isConfirmed(context, leader),
  },
  {
    words: globalRegex(
      `^${NODE_PATTERN} sends FOLLOWERINFO, but ${NODE_PATTERN} has not been elected`,
    ),
    holds: (context, sender = '', node = '') =>
      !['elected', 'leading'].includes(getNodeSnapshot(context.was, node).role) &&
      getRecipients(context, 'CLOSE').includes(sender),
  },
  {
    words: globalRegex(`^${NODE_PATTERN} counts itself toward the quorum`),
    holds: (context, node = '') =>
      getSender(context) === node && getStateAfter(context).learners[node] !== undefined,
  },
  {
    words: globalRegex(`^${NODE_PATTERN} has connected to ${NODE_PATTERN}`),
    holds: (context, sender = '') =>
      isReceivedMessageType(context, 'FOLLOWERINFO') &&
      getStateAfter(context).learners[sender] !== undefined,
  },
  {
    words: globalRegex(`replies with LEADERINFO for epoch ${NUMBER_PATTERN}`),
    holds: (context, epoch) =>
      getRecipients(
        context,
        'LEADERINFO',
        (message) => message['epoch'] === Number(epoch),
      ).includes(getSender(context)),
  },
  {
    words: globalRegex(
      `^With ${NUMBER_PATTERN} of ${NUMBER_PATTERN} servers connected, .* proposes epoch ${NUMBER_PATTERN}`,
    ),
    holds: (context, needed, voters, epoch) =>
      Number(needed) === getMajoritySize(context) &&
      Number(voters) === context.ids.length &&
      Object.keys(getStateAfter(context).learners).length >= getMajoritySize(context) &&
      Object.values(getStateAfter(context).learners).every(
        (one) => one.acceptedEpoch < Number(epoch),
      ) &&
      getStateAfter(context).stable.acceptedEpoch === Number(epoch),
  },
  {
    words: globalRegex(`accepts epoch ${NUMBER_PATTERN} from ${NODE_PATTERN}`),
    holds: (context, epoch, leader) =>
      getSender(context) === leader &&
      getStateBefore(context).stable.acceptedEpoch < Number(epoch) &&
      getStateAfter(context).stable.acceptedEpoch === Number(epoch),
  },
  {
    words: globalRegex(`has already accepted epoch ${NUMBER_PATTERN}, so its ACKEPOCH`),
    holds: (context, epoch) => getStateBefore(context).stable.acceptedEpoch === Number(epoch),
  },
  {
    words: globalRegex(
      `^${NODE_PATTERN} (?:has|had already) accepted epoch ${NUMBER_PATTERN}(?: from|, so) ${NODE_PATTERN}`,
    ),
    holds: (context, sender, epoch, node) =>
      getSender(context) === sender &&
      getSteppingNode(context) === node &&
      getStateAfter(context).epoch === Number(epoch),
  },
  {
    words: globalRegex(`^${NODE_PATTERN}’s log is ahead of ${NODE_PATTERN}’s, so`),
    holds: (context, sender = '') =>
      isReceivedMessageType(context, 'ACKEPOCH') &&
      getRecipients(context, 'CLOSE').includes(sender),
  },
  {
    words: globalRegex(
      `^${NUMBER_PATTERN} of ${NUMBER_PATTERN} servers have accepted epoch ${NUMBER_PATTERN}`,
    ),
    holds: (context, needed, _voters, epoch) =>
      Number(needed) === getMajoritySize(context) &&
      getStateAfter(context).stable.currentEpoch === Number(epoch),
  },
];

export const claims: readonly CaptionClaim[] = [
  ...lookingClaims,
  ...votes,
  ...decisionClaims,
  ...servingClaims,
];
