/**
 * Pure functions that compare and count votes, following totalOrderPredicate and checkLeader in
 * FastLeaderElection.java.
 */
import type { NodeId, RuleConditionValues } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { getLastZxid } from './zxid';
import type {
  FleServerState,
  ReceivedVote,
  VoteNotification,
  FleVote,
  VotesByServer,
} from './types';

export type NodeRankFn = (id: NodeId) => number;

/**
 * ZooKeeper's `totalOrderPredicate`: the higher epoch wins, then the higher zxid, then the higher
 * server ID.
 */
export function isBetterVote(a: FleVote, b: FleVote, rank: NodeRankFn): boolean {
  if (a.peerEpoch !== b.peerEpoch) return a.peerEpoch > b.peerEpoch;
  if (a.zxid !== b.zxid) return a.zxid > b.zxid;
  return rank(a.leader) > rank(b.leader);
}

/** Returns the compared fields of two votes, for display beside a rule condition. */
export function getVoteComparisonValues(
  a: FleVote,
  b: FleVote,
  rank: NodeRankFn,
): RuleConditionValues {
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
export function createSelfVote({ stable }: Pick<FleServerState, 'stable'>, self: NodeId): FleVote {
  return { leader: self, zxid: getLastZxid(stable.log), peerEpoch: stable.currentEpoch };
}

/** Returns the NOTIFICATION payload: this server's vote, round and state. */
export function getOutgoingVote(s: Pick<FleServerState, 'vote' | 'round' | 'state'>): ReceivedVote {
  const { leader, zxid, peerEpoch } = s.vote;
  return { leader, zxid, peerEpoch, round: s.round, state: s.state };
}

export function countMatchingVotes(
  votes: VotesByServer,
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
  votes: VotesByServer,
  n: ReceivedVote,
  self: NodeId,
  round: number,
): boolean {
  if (n.leader === self) return n.round === round;
  return getOwnProperty(votes, n.leader)?.state === 'LEADING';
}

export function toReceivedVote({
  leader,
  zxid,
  peerEpoch,
  round,
  state,
}: VoteNotification): ReceivedVote {
  return { leader, zxid, peerEpoch, round, state };
}
