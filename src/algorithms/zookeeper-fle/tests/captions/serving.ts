/**
 * Test checks for ZooKeeper's captions about log synchronization, serving requests and lost
 * connections.
 */
import type { Claim } from '../../../../narration/testing/claim';
import { believes, majority, nodeIn, sentTo } from '../../../../narration/testing/claim';
import {
  N,
  NUMBER,
  ZXID,
  rx,
  self,
  from,
  params,
  before,
  after,
  came,
  isCome,
  named,
  last,
} from './court';

export const servingClaims: readonly Claim[] = [
  {
    words: rx(`sends NEWLEADER to ${N} to synchronize its log for epoch ${NUMBER}`),
    holds: (court, whom = '', epoch) =>
      sentTo(court, 'NEWLEADER', (message) => message['epoch'] === Number(epoch)).includes(whom),
  },
  {
    words: rx(`with ${N}’s log, receiving ${NUMBER} transactions?, and enters epoch ${NUMBER}`),
    holds: (court, leader, count, epoch) =>
      from(court) === leader &&
      (came(court)!['entries'] as readonly unknown[]).length === Number(count) &&
      after(court).stable.currentEpoch === Number(epoch),
  },
  {
    words: rx(`in epoch ${NUMBER} \\(last zxid: ${ZXID}\\)\\.`),
    holds: (court, epoch, zxid) =>
      after(court).epoch === Number(epoch) && named(Number(came(court)?.['zxid'])) === zxid,
  },
  {
    words: rx(`servers have synchronized, so ${N} becomes the leader in epoch ${NUMBER}`),
    holds: (court, node = '', epoch = '') =>
      believes(court.now, node, epoch) && !believes(court.was, node),
  },
  {
    words: rx(
      `^${N} (?:has joined ${N}|has caught up with ${N} and follows it) in epoch ${NUMBER}`,
    ),
    holds: (court, node = '', _leader, _other, epoch) => {
      const { leader, attempt } = nodeIn(court.now, node);
      const isMoved = leader === null || attempt !== Number(epoch);
      // The follower may have changed state since it sent its acknowledgment.
      return !isMoved || (self(court) !== node && after(court).epoch === Number(epoch));
    },
  },
  {
    words: rx(`^${N} starts as (?:the leader|a follower of (n\\d+)) in epoch ${NUMBER}`),
    holds: (court, node = '', leader, epoch) => {
      const seen = nodeIn(court.now, node);
      const writes = court.step?.effects.some((effect) => effect.do === 'persist') === true;
      return writes || (seen.leader === (leader || node) && seen.attempt === Number(epoch));
    },
  },
  {
    words: rx(`^${N} starts with its initial log`),
    holds: (court, node) => self(court) === node && court.step?.event.kind === 'start',
  },
  {
    words: rx(`request as transaction ${ZXID} and proposes it`),
    holds: (court, zxid) => last(after(court)) === zxid && last(before(court)) !== zxid,
  },
  {
    words: rx(`is not the leader, so it rejects the request and refers the client to ${N}`),
    holds: (court, leader) =>
      nodeIn(court.was, self(court)).leader === leader && leader !== self(court),
  },
  {
    words: rx('is not serving yet, so it rejects the request'),
    holds: (court) => nodeIn(court.was, self(court)).role !== 'leading',
  },
  {
    words: rx(`appends transaction ${ZXID} from ${N}`),
    holds: (court, zxid, leader) => last(after(court)) === zxid && from(court) === leader,
  },
  {
    words: rx(`^${NUMBER} of ${NUMBER} servers have stored transaction ${ZXID}`),
    holds: (court, needed, _voters, zxid) =>
      Number(needed) === majority(court) &&
      named(after(court).committed) === zxid &&
      after(court).committed > before(court).committed,
  },
  {
    words: rx(`learns from ${N} that transaction ${ZXID} is committed`),
    holds: (court, leader, zxid) =>
      from(court) === leader && named(after(court).committed) === zxid,
  },
  {
    words: rx(`^${N} sends PING to its followers`),
    holds: (court, node = '') => believes(court.now, node) || sentTo(court, 'PING').length > 0,
  },
  {
    words: rx(`receives PING from ${N} and replies`),
    holds: (court, leader = '') => sentTo(court, 'PING').includes(leader),
  },
  {
    words: rx(`^${N} receives a reply to its PING, which confirms that ${N} is still following`),
    holds: (court, node, sender) => from(court) === sender && self(court) === node,
  },
  {
    words: rx(`^${N} is no longer following ${N}`),
    holds: (court, sender = '') =>
      isCome(court, 'CLOSE') && after(court).learners[sender] === undefined,
  },
  {
    words: rx(`^${N} refuses the connection, so ${N} will retry in ${NUMBER} ms`),
    holds: (court, leader, node, ms) =>
      isCome(court, 'CLOSE') &&
      after(court).vote.leader === leader &&
      self(court) === node &&
      Math.round(params(court).connectUs / 1000) === Number(ms),
  },
  {
    words: rx(`tries again to join ${N} by resending FOLLOWERINFO`),
    holds: (court, leader = '') =>
      after(court).tries > 1 && sentTo(court, 'FOLLOWERINFO').includes(leader),
  },
];
