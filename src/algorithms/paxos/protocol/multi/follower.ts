/**
 * Tracks the leader that a node follows, and its election timeout. Safety does not depend on this:
 * two leaders can block progress but cannot break agreement. See L. Lamport, "Paxos Made Simple"
 * (2001), section 3.
 */
import type { NodeId } from '../../../../engine/protocol';
import { getBallotOwner } from '../ballotNumbering';
import { listProposers, startRetryTimer } from '../proposer';
import type { Ballot } from '../types';
import type { Ctx, MultiState } from './types';

/** Restarts the randomized election timeout. Does nothing on a node that is not a proposer. */
export function resetElectionTimer(ctx: Ctx): void {
  if (listProposers(ctx).includes(ctx.self)) startRetryTimer(ctx);
}

export function setKnownLeader(
  s: MultiState,
  leader: NodeId | null,
  ballot: Ballot,
  ctx: Ctx,
): void {
  if (s.leader === leader && s.leaderBallot === ballot) return;
  s.leader = leader;
  s.leaderBallot = ballot;
  ctx.believes(leader, leader === null ? null : ballot);
}

/** Turns a leader or proposer into a follower. `why` is the reason shown for the role change. */
export function stepDown(s: MultiState, why: string, ctx: Ctx): void {
  if (s.role === 'follower') return;
  const wasLeader = s.role === 'leader';
  s.role = 'follower';
  s.promises = [];
  s.refusals = [];
  s.reported = [];
  s.proposals = [];
  ctx.becomes('follower', why);
  if (!wasLeader) return;
  ctx.cancelTimer('heartbeat');
  if (s.leader === ctx.self) setKnownLeader(s, null, 0, ctx);
  resetElectionTimer(ctx);
}

/** True if the ballot is at least as high as the promised ballot and the known leader's ballot. */
export function isBallotUpToDate(s: MultiState, ballot: Ballot): boolean {
  return ballot >= s.stable.maxBal && ballot >= s.leaderBallot;
}

/** Follows the owner of this ballot and restarts the election timeout. */
export function followLeader(s: MultiState, ballot: Ballot, ctx: Ctx): void {
  const leader = getBallotOwner(ballot, ctx.all);
  if (leader === ctx.self) return;
  if (ballot > s.ballot) stepDown(s, 'deposed', ctx);
  setKnownLeader(s, leader, ballot, ctx);
  resetElectionTimer(ctx);
}
