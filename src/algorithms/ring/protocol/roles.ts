/**
 * Role transitions that all ring elections share: becoming a candidate, becoming a relay and
 * adopting a leader. Each protocol decides for itself which node wins.
 */
import type { NodeId } from '../../../engine/protocol';
import { startPinging, stopPinging } from '../../shared/pingFailureDetector';
import { findNodeById } from './ids';
import type { RingContext, State } from './types';

/**
 * Joins the election with the node's own ID. `why` is the reason that the UI shows for the role
 * change.
 */
export function becomeCandidate(s: State, why: string, ctx: RingContext): void {
  recordAttempt(s, ctx);
  stopPinging(s, ctx);
  s.status = 'running';
  s.leader = null;
  ctx.becomes('running', why);
  ctx.believes(null, null);
  awaitResult(ctx);
}

/** Starts the timer after which the node retries the election, if retries are on. */
export function awaitResult(ctx: RingContext): void {
  if (ctx.params.restartUs !== null) ctx.setTimer('restart', ctx.params.restartUs);
}

/** Makes the node a participant that forwards messages but does not compete. */
export function becomeRelay(s: State, why: string, ctx: RingContext): void {
  if (s.status === 'outbid') return;
  stopPinging(s, ctx);
  s.status = 'outbid';
  s.leader = null;
  ctx.becomes('outbid', why);
  ctx.believes(null, null);
}

/** Ends the node's part in the election and makes it the leader or a follower. */
export function adoptLeader(s: State, leader: NodeId | null, why: string, ctx: RingContext): void {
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
export function adoptLeaderById(s: State, id: number, why: string, ctx: RingContext): void {
  adoptLeader(s, findNodeById(id, ctx), why, ctx);
}

/** True while the node is a candidate or a relay in an election. */
export function isParticipant(s: State): boolean {
  return s.status === 'running' || s.status === 'outbid';
}

/**
 * Assigns this election a number for display, because ring elections have no terms. The number is
 * unique across nodes and is never sent in a message.
 */
function recordAttempt(s: State, ctx: RingContext): void {
  ctx.attempt(s.bids * ctx.all.length + ctx.all.indexOf(ctx.self) + 1);
  s.bids += 1;
}
