/**
 * Maintains the leader's replication state when servers join or leave, and checks whether a learner
 * has caught up. See Raft thesis 4.2.1 and `confchange/confchange.go` in etcd-io/raft.
 */
import type { NodeId } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { getLastLogIndex } from './log';
import { isClusterMember } from './clusterConfiguration';
import { isWithinMinElectionTimeout } from './timers';
import type {
  LogAppendTimestamp,
  ActiveClusterConfiguration,
  RaftHandlerContext,
  RaftState,
} from './types';

/** Updates the leader's per-peer state for the servers that join or leave with the configuration `next`. */
export function updatePeerProgressForMembershipChange(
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
    // Reset the progress of a joining server, because a former member may return with an empty
    // disk.
    s.matchIndex = { ...s.matchIndex, [peer]: 0 };
    s.nextIndex = { ...s.nextIndex, [peer]: next.index };
    s.overdue = { ...s.overdue, [peer]: false };
    // A new member has had no chance to reply yet, so the next quorum check must not count it as
    // unreachable.
    if (ctx.params.checkQuorum) s.active = { ...s.active, [peer]: true };
  }
}

/**
 * True if the peer may have sent this acknowledgment before it was removed from the cluster. A
 * re-added server keeps its ID but may have a new disk, so such an acknowledgment cannot be
 * trusted.
 */
export function mayAckPredatePeerRemoval(s: RaftState, peer: NodeId, stored: number): boolean {
  return stored < (getOwnProperty(s.removedAt, peer) ?? 0);
}

function findRecentAppends(s: RaftState, ctx: RaftHandlerContext): readonly LogAppendTimestamp[] {
  return s.recentAppends.filter(({ us }) => isWithinMinElectionTimeout(s, us, ctx.now, ctx.params));
}

/**
 * Records when the newest log entry was appended. The time is used only to decide whether a learner
 * has caught up.
 */
export function recordLogAppendTime(s: RaftState, ctx: RaftHandlerContext): void {
  if (s.members.learners.length === 0) return;
  s.recentAppends = [
    ...findRecentAppends(s, ctx),
    { index: getLastLogIndex(s.stable.log), us: ctx.now },
  ];
}

/**
 * True if the learner has every committed entry that is older than one election timeout. Newer
 * entries are not required, because under steady writes a distant learner never has them all.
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
