/**
 * Decides which leaders must hold a committed entry. Terms and epochs order leaderships only while
 * no server forgets them. They can start over after a disk is wiped, so event order is considered
 * too.
 */
import type { NodeId } from '../engine/protocol';

export interface LeaderTermRecord {
  readonly node: NodeId;
  /** Raft's term, or ZooKeeper's epoch. */
  readonly term: number;
  /** The event at which the node began to collect its quorum. */
  readonly campaignEvent: number;
  /** The event at which the node reached a quorum. */
  readonly electedEvent: number;
}

export interface CommitRecord {
  readonly event: number;
  readonly by: LeaderTermRecord;
}

/** True if `leader` comes after the commit, and so must hold the entry. */
export function isLeaderElectedAfterCommit(
  leader: LeaderTermRecord,
  { event, by }: CommitRecord,
  isStillLeading: boolean,
): boolean {
  if (leader.campaignEvent > event) return true;
  return leader.term > by.term && (isStillLeading || leader.electedEvent > by.campaignEvent);
}
