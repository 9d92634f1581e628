/**
 * Pure functions that compare and count votes, following totalOrderPredicate and checkLeader in
 * FastLeaderElection.java.
 */
import type { NodeId, Values } from '../../../engine/protocol';
import { getOwn } from '../../../lib/getOwn';
import { lastZxid } from './zxid';
import type { FleState, Heard, Notification, Vote, Votes } from './types';

export type Rank = (id: NodeId) => number;

/**
 * ZooKeeper's `totalOrderPredicate`: the higher epoch wins, then the higher zxid, then the higher
 * server ID.
 */
export function isBetter(a: Vote, b: Vote, rank: Rank): boolean {
  if (a.peerEpoch !== b.peerEpoch) return a.peerEpoch > b.peerEpoch;
  if (a.zxid !== b.zxid) return a.zxid > b.zxid;
  return rank(a.leader) > rank(b.leader);
}

/** Returns the compared fields of two votes, for display beside a rule condition. */
export function sides(a: Vote, b: Vote, rank: Rank): Values {
  return {
    its: a.peerEpoch,
    itsLast: a.zxid,
    itsId: rank(a.leader),
    own: b.peerEpoch,
    ownLast: b.zxid,
    ownId: rank(b.leader),
  };
}

/** ZooKeeper's `Vote.equals`: the round and zxid are ignored if neither sender is LOOKING. */
export function isSame(a: Heard, b: Heard): boolean {
  if (a.leader !== b.leader || a.peerEpoch !== b.peerEpoch) return false;
  if (a.state !== 'LOOKING' && b.state !== 'LOOKING') return true;
  return a.zxid === b.zxid && a.round === b.round;
}

/** Returns the vote for itself with which a server starts an election. */
export function ownVote({ stable }: Pick<FleState, 'stable'>, self: NodeId): Vote {
  return { leader: self, zxid: lastZxid(stable.log), peerEpoch: stable.currentEpoch };
}

/** Returns the NOTIFICATION payload: this server's vote, round and state. */
export function toldVote(s: Pick<FleState, 'vote' | 'round' | 'state'>): Heard {
  const { leader, zxid, peerEpoch } = s.vote;
  return { leader, zxid, peerEpoch, round: s.round, state: s.state };
}

export function supportersOf(votes: Votes, wanted: Heard, all: readonly NodeId[]): number {
  let count = 0;
  for (const id of all) {
    const vote = getOwn(votes, id);
    if (vote !== undefined && isSame(vote, wanted)) count += 1;
  }
  return count;
}

/**
 * ZooKeeper's `checkLeader`: another server counts as leader only if it reported LEADING itself,
 * and this server only if the vote is from its current round. Otherwise followers of a crashed
 * leader would keep reelecting it.
 */
export function leaderIsThere(votes: Votes, n: Heard, self: NodeId, round: number): boolean {
  if (n.leader === self) return n.round === round;
  return getOwn(votes, n.leader)?.state === 'LEADING';
}

export function heard({ leader, zxid, peerEpoch, round, state }: Notification): Heard {
  return { leader, zxid, peerEpoch, round, state };
}
