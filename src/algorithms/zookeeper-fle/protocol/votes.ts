/**
 * Pure functions that compare and count votes, following totalOrderPredicate and checkLeader in
 * FastLeaderElection.java.
 */
import type { NodeId, RuleConditionValues } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/collections/getOwnProperty';
import type { ReceivedVote, State, Vote, VoteNotification, Votes } from './types';
import { getLastZxid } from './zxid';

type Rank = (id: NodeId) => number;

/**
 * ZooKeeper's `totalOrderPredicate`: the higher epoch wins, then the higher zxid, then the higher
 * server ID.
 */
export function isBetterVote(a: Vote, b: Vote, rank: Rank): boolean {
  if (a.peerEpoch !== b.peerEpoch) return a.peerEpoch > b.peerEpoch;
  if (a.zxid !== b.zxid) return a.zxid > b.zxid;
  return rank(a.leader) > rank(b.leader);
}

/** Returns the compared fields of two votes, for display beside a rule condition. */
export function getComparedValues(a: Vote, b: Vote, rank: Rank): RuleConditionValues {
  return {
    its: a.peerEpoch,
    itsLast: a.zxid,
    itsId: rank(a.leader),
    own: b.peerEpoch,
    ownLast: b.zxid,
    ownId: rank(b.leader),
  };
}

/**
 * True if two votes are equal, as in ZooKeeper's `Vote.equals`. The round and zxid are ignored if
 * both senders have already decided on a leader.
 */
export function isSameVote(a: ReceivedVote, b: ReceivedVote): boolean {
  if (a.leader !== b.leader || a.peerEpoch !== b.peerEpoch) return false;
  if (a.state !== 'LOOKING' && b.state !== 'LOOKING') return true;
  return a.zxid === b.zxid && a.round === b.round;
}

/** Returns a server's first vote in an election, which is for itself. */
export function createSelfVote({ stable }: Pick<State, 'stable'>, self: NodeId): Vote {
  return { leader: self, zxid: getLastZxid(stable.log), peerEpoch: stable.currentEpoch };
}

/** Returns the NOTIFICATION payload: this server's vote, round and state. */
export function getOutgoingVote(s: Pick<State, 'vote' | 'round' | 'state'>): ReceivedVote {
  const { leader, zxid, peerEpoch } = s.vote;
  return { leader, zxid, peerEpoch, round: s.round, state: s.state };
}

export function countMatchingVotes(
  votes: Votes,
  wanted: ReceivedVote,
  all: readonly NodeId[],
): number {
  let count = 0;
  for (const id of all) {
    const vote = getOwnProperty(votes, id);
    if (vote !== undefined && isSameVote(vote, wanted)) count += 1;
  }
  return count;
}

/**
 * True if the leader named in a vote is confirmed, as in ZooKeeper's `checkLeader`. Another server
 * must have reported LEADING itself. A vote for this server must be from its current round. Without
 * this check, followers would keep reelecting a crashed leader.
 */
export function isVotedLeaderConfirmed(
  votes: Votes,
  n: ReceivedVote,
  self: NodeId,
  round: number,
): boolean {
  if (n.leader === self) return n.round === round;
  return getOwnProperty(votes, n.leader)?.state === 'LEADING';
}

/** Copies the vote without the message's type. */
export function toReceivedVote(m: VoteNotification): ReceivedVote {
  const { leader, zxid, peerEpoch, round, state } = m;
  return { leader, zxid, peerEpoch, round, state };
}
