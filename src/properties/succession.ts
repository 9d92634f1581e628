/**
 * Which leaders must hold a committed entry. Terms and epochs put leaderships in order only while no server forgets
 * them. After a disk is wiped they can start over, so the order of events is considered too.
 */
import type { NodeId } from '../engine/protocol';

export interface Leadership {
  readonly node: NodeId;
  /** Raft's term, or ZooKeeper's epoch. */
  readonly term: number;
  /** The event at which the node began to collect its quorum. */
  readonly campaignEvent: number;
  /** The event at which it had its quorum. */
  readonly electedEvent: number;
}

export interface Commit {
  readonly event: number;
  readonly by: Leadership;
}

/** True if `leader` comes after the commit, and so must hold the entry. */
export function isAfterCommit(
  leader: Leadership,
  { event, by }: Commit,
  isStillLeading: boolean,
): boolean {
  if (leader.campaignEvent > event) return true;
  return leader.term > by.term && (isStillLeading || leader.electedEvent > by.campaignEvent);
}
