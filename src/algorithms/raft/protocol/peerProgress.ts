/**
 * The leader's replication state for servers that join or leave the cluster, and the check that a
 * learner has caught up. Raft thesis 4.2.1; etcd-io/raft, `confchange/confchange.go`.
 */
import type { NodeId } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { getLastLogIndex } from './log';
import { isClusterMember } from './membership';
import { isWithinElectionTimeout } from './timers';
import type {
  LogAppendTimestamp,
  ActiveClusterConfiguration,
  RaftHandlerContext,
  RaftState,
} from './types';

/** Updates the leader's per-peer state for the servers that join or leave with the configuration `next`. */
export function updatePeerProgress(
  s: RaftState,
  next: ActiveClusterConfiguration,
  ctx: RaftHandlerContext,
): void {
  for (const peer of ctx.peers) {
    const wasMember = isClusterMember(s.members, peer);
    if (wasMember === isClusterMember(next, peer)) continue;
    if (wasMember) {
      s.removedAt = { ...s.removedAt, [peer]: next.index };
      continue;
    }
    // A server that was a member before may return with an empty disk.
    s.matchIndex = { ...s.matchIndex, [peer]: 0 };
    s.nextIndex = { ...s.nextIndex, [peer]: next.index };
    s.overdue = { ...s.overdue, [peer]: false };
    // A new member has had no chance to reply yet, so the next quorum check must not count it as
    // unreachable.
    if (ctx.params.checkQuorum) s.active = { ...s.active, [peer]: true };
  }
}

/**
 * True if an acknowledgment up to `stored` may have been sent before the peer was removed. Server IDs are reused
 * here, so such a reply says nothing about the disk that the peer has now.
 */
export function mayAckPredatePeerRemoval(s: RaftState, peer: NodeId, stored: number): boolean {
  return stored < (getOwnProperty(s.removedAt, peer) ?? 0);
}

function findRecentAppends(s: RaftState, ctx: RaftHandlerContext): readonly LogAppendTimestamp[] {
  return s.recentAppends.filter(({ us }) => isWithinElectionTimeout(s, us, ctx.now, ctx.params));
}

/** Records when the last entry of the log was appended. Only promoting a learner needs this. */
export function recordLogAppendTime(s: RaftState, ctx: RaftHandlerContext): void {
  if (s.members.learners.length === 0) return;
  s.recentAppends = [
    ...findRecentAppends(s, ctx),
    { index: getLastLogIndex(s.stable.log), us: ctx.now },
  ];
}

/**
 * True if the learner has finished the catch-up round that began one election timeout ago: every committed entry
 * that it lacks is newer than that. Under steady writes a distant learner always lacks the latest entries.
 */
export function hasLearnerCaughtUp(
  s: RaftState,
  learner: NodeId,
  ctx: RaftHandlerContext,
): boolean {
  const match = getOwnProperty(s.matchIndex, learner) ?? 0;
  const [oldest] = findRecentAppends(s, ctx);
  return match >= s.commitIndex || (oldest !== undefined && match >= oldest.index - 1);
}
