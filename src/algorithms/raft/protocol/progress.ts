/**
 * What a leader knows about each peer, and how that changes when servers join or leave. See Raft
 * thesis 4.2.1, and `tracker/progress.go` and `confchange/confchange.go` in etcd-io/raft. Unlike
 * there, a peer has no probe or replicate state.
 */
import type { NodeId } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/collections/getOwnProperty';
import { isMember } from './configuration';
import { getLastIndex } from './log';
import { isWithinMinElectionTimeout } from './timers';
import type { ActiveConfiguration, AppendTime, Ctx, RaftState } from './types';

/** Faster than `getOwnProperty`, and as safe, because no inherited member is a number. */
const toIndex = (value: unknown, fallback: number): number =>
  typeof value === 'number' ? value : fallback;

export function getMatchIndex(s: RaftState, peer: NodeId): number {
  return toIndex(s.matchIndex[peer], 0);
}

export function getNextIndex(s: RaftState, peer: NodeId): number {
  return toIndex(s.nextIndex[peer], 1);
}

/** True if the peer is a cluster member and the leader has log entries left to send it. */
export function isMissingEntries(s: RaftState, peer: NodeId): boolean {
  return getNextIndex(s, peer) <= getLastIndex(s.stable.log) && isMember(s.members, peer);
}

/**
 * True if an acknowledgment up to index `stored` advances the peer's `matchIndex`. One that the peer
 * may have sent before it was removed does not: a re-added server keeps its ID but may have a new disk.
 */
export function isNewAcknowledgment(s: RaftState, peer: NodeId, stored: number): boolean {
  return stored > getMatchIndex(s, peer) && stored >= (getOwnProperty(s.removedAt, peer) ?? 0);
}

/** Updates the leader's per-peer state for the servers that join or leave with the configuration `next`. */
export function updateProgress(s: RaftState, next: ActiveConfiguration, ctx: Ctx): void {
  for (const peer of ctx.peers) {
    const wasMember = isMember(s.members, peer);
    if (wasMember === isMember(next, peer)) continue;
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

function findRecentAppends(s: RaftState, ctx: Ctx): readonly AppendTime[] {
  return s.recentAppends.filter(({ us }) => isWithinMinElectionTimeout(s, us, ctx.now, ctx.params));
}

/**
 * Records when the newest log entry was appended. The time is used only to decide whether a learner
 * has caught up.
 */
export function recordAppendTime(s: RaftState, ctx: Ctx): void {
  if (s.members.learners.length === 0) return;
  const newest = { index: getLastIndex(s.stable.log), us: ctx.now };
  s.recentAppends = [...findRecentAppends(s, ctx), newest];
}

/**
 * True if the learner has every committed entry that is older than one election timeout. Newer
 * entries are not required, because under steady writes a distant learner never has them all.
 */
export function hasLearnerCaughtUp(s: RaftState, learner: NodeId, ctx: Ctx): boolean {
  const match = getMatchIndex(s, learner);
  const [oldest] = findRecentAppends(s, ctx);
  return match >= s.commitIndex || (oldest !== undefined && match >= oldest.index - 1);
}
