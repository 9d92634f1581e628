/**
 * Tracks the leader that a node follows, and its election timeout. Safety does not depend on this:
 * two leaders can block progress but cannot break agreement. See L. Lamport, "Paxos Made Simple"
 * (2001), section 3.
 */
import type { NodeId } from '../../../../engine/protocol';
import { ownerOf, proposersOf } from '../ballots';
import type { Ballot, MultiContext, MultiState } from '../types';

export function isProposer({ self, all, rank, params }: MultiContext): boolean {
  return proposersOf(params, all, rank).includes(self);
}

/** Restarts the randomized election timeout. Does nothing on a node that is not a proposer. */
export function waitForLeader(ctx: MultiContext): void {
  if (!isProposer(ctx)) return;
  ctx.setTimer('retry', ctx.random.between(ctx.params.retryUsMin, ctx.params.retryUsMax));
}

export function believe(
  s: MultiState,
  leader: NodeId | null,
  ballot: Ballot,
  ctx: MultiContext,
): void {
  if (s.leader === leader && s.leaderBallot === ballot) return;
  s.leader = leader;
  s.leaderBallot = ballot;
  ctx.believes(leader, leader === null ? null : ballot);
}

/** Turns a leader or proposer into a follower. `why` is the reason shown for the role change. */
export function standDown(s: MultiState, why: string, ctx: MultiContext): void {
  if (s.role === 'follower') return;
  const led = s.role === 'leader';
  s.role = 'follower';
  s.promises = [];
  s.refusals = [];
  s.reported = [];
  s.proposals = [];
  ctx.becomes('follower', why);
  if (!led) return;
  ctx.cancelTimer('heartbeat');
  if (s.leader === ctx.self) believe(s, null, 0, ctx);
  waitForLeader(ctx);
}

/** True if the ballot is at least as high as the promised ballot and the known leader's ballot. */
export function isCurrent(s: MultiState, ballot: Ballot): boolean {
  return ballot >= s.stable.maxBal && ballot >= s.leaderBallot;
}

/** Follows the owner of this ballot and restarts the election timeout. */
export function follow(s: MultiState, ballot: Ballot, ctx: MultiContext): void {
  const leader = ownerOf(ballot, ctx.all);
  if (leader === ctx.self) return;
  if (ballot > s.ballot) standDown(s, 'deposed', ctx);
  believe(s, leader, ballot, ctx);
  waitForLeader(ctx);
}
