/**
 * Role transitions that all ring elections share: becoming a candidate, becoming a relay and
 * adopting a leader. Each protocol decides for itself which node wins.
 */
import type { NodeId } from '../../../engine/protocol';
import { stopPinging, startPinging } from '../../shared/pingFailureDetector';
import { findNodeByNumericId } from './topology';
import type { RingHandlerContext, RingNodeState } from './types';

/**
 * Joins the election with the node's own ID. `why` is the reason that the UI shows for the role
 * change.
 */
export function becomeCandidate(s: RingNodeState, why: string, ctx: RingHandlerContext): void {
  recordAttempt(s, ctx);
  stopPinging(s, ctx);
  s.status = 'running';
  s.leader = null;
  ctx.becomes('running', why);
  ctx.believes(null, null);
  if (ctx.params.restartUs !== null) ctx.setTimer('restart', ctx.params.restartUs);
}

/** Makes the node a participant that forwards messages but does not compete. */
export function becomeRelay(s: RingNodeState, why: string, ctx: RingHandlerContext): void {
  if (s.status === 'outbid') return;
  stopPinging(s, ctx);
  s.status = 'outbid';
  s.leader = null;
  ctx.becomes('outbid', why);
  ctx.believes(null, null);
}

/** Ends the node's part in the election and makes it the leader or a follower. */
export function adoptLeader(
  s: RingNodeState,
  leader: NodeId | null,
  why: string,
  ctx: RingHandlerContext,
): void {
  stopPinging(s, ctx);
  if (ctx.params.restartUs !== null) ctx.cancelTimer('restart');
  s.status = 'settled';
  s.leader = leader;
  s.answered = [];
  s.tid = null;
  s.ntid = null;
  const isLeader = leader === ctx.self;
  ctx.becomes(isLeader ? 'leader' : 'follower', why);
  ctx.believes(leader, leader === null ? null : ctx.rank(leader));
  if (!isLeader) startPinging(ctx);
}

/** Adopts the node with the given numeric ID as the leader. */
export function adoptLeaderByNumericId(
  s: RingNodeState,
  id: number,
  why: string,
  ctx: RingHandlerContext,
): void {
  adoptLeader(s, findNodeByNumericId(id, ctx), why, ctx);
}

/**
 * Called when no other node acknowledges a message, so this node assumes that it is alone on the
 * ring.
 */
export function becomeLeaderAsLastLiveNode(s: RingNodeState, ctx: RingHandlerContext): void {
  s.members = [ctx.self];
  adoptLeader(s, ctx.self, 'alone', ctx);
}

/** True while the node is a candidate or a relay in an election. */
export function isElectionParticipant(s: RingNodeState): boolean {
  return s.status === 'running' || s.status === 'outbid';
}

/**
 * Assigns this election a number for display, because ring elections have no terms. The number is
 * unique across nodes and is never sent in a message.
 */
function recordAttempt(s: RingNodeState, ctx: RingHandlerContext): void {
  ctx.attempt(s.bids * ctx.all.length + ctx.all.indexOf(ctx.self) + 1);
  s.bids += 1;
}
