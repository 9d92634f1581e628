/**
 * Test checks for ZooKeeper's captions about log synchronization, serving requests and lost
 * connections.
 */
import type { CaptionClaim } from '../../../../narration/testing/captionClaim';
import {
  believesItIsLeader,
  getMajoritySize,
  getNodeSnapshot,
  getRecipients,
} from '../../../../narration/testing/captionClaim';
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
  formatZxid,
  formatLastZxid,
} from './claimHelpers';

export const servingClaims: readonly CaptionClaim[] = [
  {
    words: globalRegex(
      `sends NEWLEADER to ${NODE_PATTERN} to synchronize its log for epoch ${NUMBER_PATTERN}`,
    ),
    holds: (context, whom = '', epoch) =>
      getRecipients(context, 'NEWLEADER', (message) => message['epoch'] === Number(epoch)).includes(
        whom,
      ),
  },
  {
    words: globalRegex(
      `with ${NODE_PATTERN}’s log, receiving ${NUMBER_PATTERN} transactions?, and enters epoch ${NUMBER_PATTERN}`,
    ),
    holds: (context, leader, count, epoch) =>
      getSender(context) === leader &&
      (getReceivedMessage(context)!['entries'] as readonly unknown[]).length === Number(count) &&
      getStateAfter(context).stable.currentEpoch === Number(epoch),
  },
  {
    words: globalRegex(`in epoch ${NUMBER_PATTERN} \\(last zxid: ${ZXID_PATTERN}\\)\\.`),
    holds: (context, epoch, zxid) =>
      getStateAfter(context).epoch === Number(epoch) &&
      formatZxid(Number(getReceivedMessage(context)?.['zxid'])) === zxid,
  },
  {
    words: globalRegex(
      `servers have synchronized, so ${NODE_PATTERN} becomes the leader in epoch ${NUMBER_PATTERN}`,
    ),
    holds: (context, node = '', epoch = '') =>
      believesItIsLeader(context.now, node, epoch) && !believesItIsLeader(context.was, node),
  },
  {
    words: globalRegex(
      `^${NODE_PATTERN} (?:has joined ${NODE_PATTERN}|has caught up with ${NODE_PATTERN} and follows it) in epoch ${NUMBER_PATTERN}`,
    ),
    holds: (context, node = '', _leader, _other, epoch) => {
      const { leader, attempt } = getNodeSnapshot(context.now, node);
      const isMoved = leader === null || attempt !== Number(epoch);
      // The follower may have changed state since it sent its acknowledgment.
      return (
        !isMoved ||
        (getSteppingNode(context) !== node && getStateAfter(context).epoch === Number(epoch))
      );
    },
  },
  {
    words: globalRegex(
      `^${NODE_PATTERN} starts as (?:the leader|a follower of (n\\d+)) in epoch ${NUMBER_PATTERN}`,
    ),
    holds: (context, node = '', leader, epoch) => {
      const nodeState = getNodeSnapshot(context.now, node);
      const writes = context.step?.effects.some((effect) => effect.do === 'persist') === true;
      return (
        writes || (nodeState.leader === (leader || node) && nodeState.attempt === Number(epoch))
      );
    },
  },
  {
    words: globalRegex(`^${NODE_PATTERN} starts with its initial log`),
    holds: (context, node) =>
      getSteppingNode(context) === node && context.step?.event.kind === 'start',
  },
  {
    words: globalRegex(`request as transaction ${ZXID_PATTERN} and proposes it`),
    holds: (context, zxid) =>
      formatLastZxid(getStateAfter(context)) === zxid &&
      formatLastZxid(getStateBefore(context)) !== zxid,
  },
  {
    words: globalRegex(
      `is not the leader, so it rejects the request and refers the client to ${NODE_PATTERN}`,
    ),
    holds: (context, leader) =>
      getNodeSnapshot(context.was, getSteppingNode(context)).leader === leader &&
      leader !== getSteppingNode(context),
  },
  {
    words: globalRegex('is not serving yet, so it rejects the request'),
    holds: (context) => getNodeSnapshot(context.was, getSteppingNode(context)).role !== 'leading',
  },
  {
    words: globalRegex(`appends transaction ${ZXID_PATTERN} from ${NODE_PATTERN}`),
    holds: (context, zxid, leader) =>
      formatLastZxid(getStateAfter(context)) === zxid && getSender(context) === leader,
  },
  {
    words: globalRegex(
      `^${NUMBER_PATTERN} of ${NUMBER_PATTERN} servers have stored transaction ${ZXID_PATTERN}`,
    ),
    holds: (context, needed, _voters, zxid) =>
      Number(needed) === getMajoritySize(context) &&
      formatZxid(getStateAfter(context).committed) === zxid &&
      getStateAfter(context).committed > getStateBefore(context).committed,
  },
  {
    words: globalRegex(`learns from ${NODE_PATTERN} that transaction ${ZXID_PATTERN} is committed`),
    holds: (context, leader, zxid) =>
      getSender(context) === leader && formatZxid(getStateAfter(context).committed) === zxid,
  },
  {
    words: globalRegex(`^${NODE_PATTERN} sends PING to its followers`),
    holds: (context, node = '') =>
      believesItIsLeader(context.now, node) || getRecipients(context, 'PING').length > 0,
  },
  {
    words: globalRegex(`receives PING from ${NODE_PATTERN} and replies`),
    holds: (context, leader = '') => getRecipients(context, 'PING').includes(leader),
  },
  {
    words: globalRegex(
      `^${NODE_PATTERN} receives a reply to its PING, which confirms that ${NODE_PATTERN} is still following`,
    ),
    holds: (context, node, sender) =>
      getSender(context) === sender && getSteppingNode(context) === node,
  },
  {
    words: globalRegex(`^${NODE_PATTERN} is no longer following ${NODE_PATTERN}`),
    holds: (context, sender = '') =>
      isReceivedMessageType(context, 'CLOSE') &&
      getStateAfter(context).learners[sender] === undefined,
  },
  {
    words: globalRegex(
      `^${NODE_PATTERN} refuses the connection, so ${NODE_PATTERN} will retry in ${NUMBER_PATTERN} ms`,
    ),
    holds: (context, leader, node, ms) =>
      isReceivedMessageType(context, 'CLOSE') &&
      getStateAfter(context).vote.leader === leader &&
      getSteppingNode(context) === node &&
      Math.round(getFleParams(context).connectUs / 1000) === Number(ms),
  },
  {
    words: globalRegex(`tries again to join ${NODE_PATTERN} by resending FOLLOWERINFO`),
    holds: (context, leader = '') =>
      getStateAfter(context).tries > 1 && getRecipients(context, 'FOLLOWERINFO').includes(leader),
  },
];
