/**
 * Enters the LOOKING state, which a server does on startup and after losing its leader or its
 * quorum. Source: the start of FastLeaderElection.lookForLeader, and QuorumPeer.run.
 */
import type { NodeId } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/collections/getOwnProperty';
import type { Context, MessageContext, State } from './types';
import { createSelfVote, getOutgoingVote } from './votes';

/** Sends this server's vote to all servers, including itself. */
export function broadcastVote(s: State, ctx: Context): void {
  ctx.broadcast({ type: 'NOTIFICATION', ...getOutgoingVote(s) });
  ctx.send(ctx.self, { type: 'NOTIFICATION', ...getOutgoingVote(s) });
}

/**
 * True if this server and `peer` have a leader-follower connection, which is separate from the
 * connection used for votes.
 */
export function isConnectedTo(s: State, peer: NodeId): boolean {
  return s.state === 'FOLLOWING'
    ? s.vote.leader === peer
    : getOwnProperty(s.learners, peer) !== undefined;
}

/**
 * Resends the latest vote on a new election connection, because the vote may have been lost with
 * the previous connection.
 */
export function onConnect(s: State, ctx: MessageContext): void {
  if (!ctx.when('LK3', s.state === 'LOOKING', { state: s.state })) return;
  ctx.reply({ type: 'NOTIFICATION', ...getOutgoingVote(s) });
}

/**
 * Drops the current role, closes all connections and starts a new election round with a vote for
 * this server (rule LK1). `closedBy` is a peer that has already closed its connection and needs no
 * CLOSE.
 */
export function startElection(
  s: State,
  reason: string,
  ctx: Context,
  closedBy: NodeId | null = null,
): void {
  ctx.rule('LK1');
  for (const peer of ctx.peers) {
    if (peer !== closedBy && isConnectedTo(s, peer)) ctx.send(peer, { type: 'CLOSE' });
  }
  const hadLeader = s.state === 'LEADING' ? s.zab === 'BROADCAST' : s.synced;
  for (const timer of ['finalize', 'connect', 'initLimit', 'syncLimit', 'ping'] as const) {
    ctx.cancelTimer(timer);
  }
  s.state = 'LOOKING';
  s.zab = 'ELECTION';
  s.tries = 0;
  s.synced = false;
  s.epoch = 0;
  s.learners = {};
  s.pings = 0;
  s.round += 1;
  s.vote = createSelfVote(s, ctx.self);
  s.recvset = {};
  s.outofelection = {};
  s.finalizing = false;
  ctx.becomes('looking', reason);
  if (hadLeader) ctx.believes(null, null);
  ctx.attempt(s.stable.acceptedEpoch + 1);
  s.notTimeoutUs = ctx.params.resendUs;
  ctx.setTimer('resend', s.notTimeoutUs);
  broadcastVote(s, ctx);
}
