/**
 * Enters the LOOKING state, which a server does on startup and after losing its leader or its
 * quorum. Source: the start of FastLeaderElection.lookForLeader, and QuorumPeer.run.
 */
import type { NodeId } from '../../../engine/protocol';
import { getOwn } from '../../../lib/getOwn';
import { NO_LEARNERS, NO_VOTES } from './state';
import { ownVote, toldVote } from './votes';
import type { FleContext, FleMessageContext, FleState } from './types';

/** Sends this server's vote to all servers, including itself. */
export function notifyAll(s: FleState, ctx: FleContext): void {
  ctx.broadcast({ type: 'NOTIFICATION', ...toldVote(s) });
  ctx.send(ctx.self, { type: 'NOTIFICATION', ...toldVote(s) });
}

/**
 * True if this server and `peer` have a leader-follower connection, which is separate from the
 * connection used for votes.
 */
export function isConnected(s: FleState, peer: NodeId): boolean {
  return s.state === 'FOLLOWING' ? s.vote.leader === peer : getOwn(s.learners, peer) !== undefined;
}

/**
 * Resends the latest vote on a new election connection, because the vote may have been lost with
 * the previous connection.
 */
export function onNewConnection(s: FleState, ctx: FleMessageContext): void {
  if (!ctx.when('LK3', s.state === 'LOOKING', { state: s.state })) return;
  ctx.reply({ type: 'NOTIFICATION', ...toldVote(s) });
}

/**
 * LK1: drops the current role, closes all connections and starts a new election round with a vote
 * for this server. `closedBy` is a peer that has already closed its connection and needs no CLOSE.
 */
export function look(
  s: FleState,
  why: string,
  ctx: FleContext,
  closedBy: NodeId | null = null,
): void {
  ctx.rule('LK1');
  for (const peer of ctx.peers) {
    if (peer !== closedBy && isConnected(s, peer)) ctx.send(peer, { type: 'CLOSE' });
  }
  const believed = s.state === 'LEADING' ? s.zab === 'BROADCAST' : s.synced;
  for (const timer of ['finalize', 'connect', 'initLimit', 'syncLimit', 'ping'] as const) {
    ctx.cancelTimer(timer);
  }
  s.state = 'LOOKING';
  s.zab = 'ELECTION';
  s.tries = 0;
  s.synced = false;
  s.epoch = 0;
  s.learners = NO_LEARNERS;
  s.pings = 0;
  s.round += 1;
  s.vote = ownVote(s, ctx.self);
  s.recvset = NO_VOTES;
  s.outofelection = NO_VOTES;
  s.finalizing = false;
  ctx.becomes('looking', why);
  if (believed) ctx.believes(null, null);
  ctx.attempt(s.stable.acceptedEpoch + 1);
  s.notTimeoutUs = ctx.params.resendUs;
  ctx.setTimer('resend', s.notTimeoutUs);
  notifyAll(s, ctx);
}
