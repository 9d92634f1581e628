/**
 * Comparing and counting votes, as FastLeaderElection does: its total order, and the check that a leader is
 * there. Pure functions of votes.
 */
import type { NodeId, Values } from '../../../engine/protocol';
import { getOwn } from '../../../lib/getOwn';
import { lastZxid } from './zxid';
import type { FleState, Heard, Notification, Vote, Votes } from './types';

export type Rank = (id: NodeId) => number;

/** `totalOrderPredicate`: the newer epoch wins, then the longer log, then the higher id. */
export function isBetter(a: Vote, b: Vote, rank: Rank): boolean {
  if (a.peerEpoch !== b.peerEpoch) return a.peerEpoch > b.peerEpoch;
  if (a.zxid !== b.zxid) return a.zxid > b.zxid;
  return rank(a.leader) > rank(b.leader);
}

/** Two votes as their order compares them, to be noted. */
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

/** `Vote.equals`: who already follows or leads is not asked for its round or transaction. */
export function isSame(a: Heard, b: Heard): boolean {
  if (a.leader !== b.leader || a.peerEpoch !== b.peerEpoch) return false;
  if (a.state !== 'LOOKING' && b.state !== 'LOOKING') return true;
  return a.zxid === b.zxid && a.round === b.round;
}

/** The vote that a server begins an election with: itself. */
export function ownVote({ stable }: Pick<FleState, 'stable'>, self: NodeId): Vote {
  return { leader: self, zxid: lastZxid(stable.log), peerEpoch: stable.currentEpoch };
}

/** What the server says of itself: its vote, in its round and state. */
export function toldVote(s: Pick<FleState, 'vote' | 'round' | 'state'>): Heard {
  const { leader, zxid, peerEpoch } = s.vote;
  return { leader, zxid, peerEpoch, round: s.round, state: s.state };
}

/** How many of these servers are known to have voted like `wanted`. */
export function supportersOf(votes: Votes, wanted: Heard, all: readonly NodeId[]): number {
  let count = 0;
  for (const id of all) {
    const vote = getOwn(votes, id);
    if (vote !== undefined && isSame(vote, wanted)) count += 1;
  }
  return count;
}

/**
 * `checkLeader`: another one must have said itself that it leads; oneself, only in the round that one is
 * in. Without it, servers that still follow a dead leader would elect it again and again.
 */
export function leaderIsThere(votes: Votes, n: Heard, self: NodeId, round: number): boolean {
  if (n.leader === self) return n.round === round;
  return getOwn(votes, n.leader)?.state === 'LEADING';
}

/** What a server has said of itself. */
export function heard({ leader, zxid, peerEpoch, round, state }: Notification): Heard {
  return { leader, zxid, peerEpoch, round, state };
}
