/**
 * The Bully election: a node sends ELECTION to all nodes with a higher ID and assumes that they
 * have crashed if none replies. Start reading at `startBullyElection`.
 */
import type { NodeId } from '../../../engine/protocol';
import { stopPinging, startPinging } from '../../shared/pingFailureDetector';
import { startReplyTimeout } from './inclusiveTimeout';
import type { BullyContext, BullyMessageContext, BullyState, CoordinatorMessage } from './types';

/** The nodes with a higher ID than this node, in list order. */
export function getNodesWithHigherId(ctx: BullyContext): readonly NodeId[] {
  return ctx.peers.filter((peer) => ctx.rank(peer) > ctx.rank(ctx.self));
}

function getLowerNodes(ctx: BullyContext): readonly NodeId[] {
  return ctx.peers.filter((peer) => ctx.rank(peer) < ctx.rank(ctx.self));
}

/**
 * Starts an election unless one is in progress. `why` is the reason that the UI shows for the role
 * change.
 */
export function startBullyElection(s: BullyState, why: string, ctx: BullyContext): void {
  if (ctx.when('EL1', s.status !== 'normal', { status: s.status })) return;
  const higherNodes = getNodesWithHigherId(ctx);
  if (ctx.when('EL3', higherNodes.length === 0, { higherNodes })) {
    recordElectionAttemptNumber(s, ctx);
    becomeLeader(s, 'highest', ctx);
    return;
  }
  ctx.rule('EL2');
  recordElectionAttemptNumber(s, ctx);
  stopTimers(s, ctx);
  s.status = 'electing';
  s.leader = null;
  ctx.becomes('electing', why);
  ctx.believes(null, null);
  for (const node of higherNodes) ctx.send(node, { type: 'ELECTION' });
  s.waitingSinceUs = ctx.now;
  startReplyTimeout(s, 'okWait', ctx.params.okWaitUs, ctx);
}

/**
 * True if a leader was announced within the last OK timeout. An ELECTION that arrives in this
 * window was sent before the announcement. Starting a new election for it would double the measured
 * startup message count with every added node.
 */
function wasLeaderJustAnnounced(s: BullyState, ctx: BullyContext): boolean {
  if (s.announcedUs === null) return false;
  const sinceUs = ctx.now - s.announcedUs;
  return sinceUs >= 0 && sinceUs <= ctx.params.okWaitUs; // The time since the announcement is negative if the clock was set back.
}

/** Handles ELECTION, which a node sends to ask whether any node with a higher ID is alive. */
export function onElectionMessage(s: BullyState, _m: object, ctx: BullyMessageContext): void {
  const { leader, status, announcedUs } = s;
  const { incumbent } = ctx.params;
  if (ctx.when('ER2', leader === ctx.self && incumbent === 'coordinator', { leader, incumbent })) {
    ctx.reply({ type: 'COORDINATOR', leader: ctx.self });
    return;
  }
  const isLate = status === 'normal' && wasLeaderJustAnnounced(s, ctx);
  if (ctx.when('ER3', isLate, { status, announcedUs, nowUs: ctx.now })) {
    ctx.reply({ type: 'OK' });
    return;
  }
  ctx.rule('ER1');
  ctx.reply({ type: 'OK' });
  startBullyElection(s, 'asked', ctx);
}

/**
 * Handles OK: a higher node is alive and takes over the election, so this node waits for
 * COORDINATOR.
 */
export function onOkMessage(s: BullyState, _m: object, ctx: BullyMessageContext): void {
  if (!ctx.when('OK1', s.status === 'electing', { status: s.status })) {
    ctx.rule('OK2');
    return;
  }
  ctx.cancelTimer('okWait');
  s.status = 'waiting';
  ctx.becomes('waiting', 'answered');
  s.waitingSinceUs = ctx.now;
  startReplyTimeout(s, 'coordWait', ctx.params.coordinatorWaitUs, ctx);
}

/**
 * Handles the OK timeout: no higher node replied, so this node assumes that they have all crashed.
 */
export function onOkTimeout(s: BullyState, ctx: BullyContext): void {
  // The user can fire this timer manually, so the node may not be in an election.
  if (!ctx.when('WN1', s.status === 'electing', { status: s.status })) return;
  becomeLeader(s, 'silence', ctx);
}

/**
 * Handles the COORDINATOR timeout: the node that replied OK announced no leader, so it is assumed
 * to have crashed.
 */
export function onCoordinatorTimeout(s: BullyState, ctx: BullyContext): void {
  if (!ctx.when('CW1', s.status === 'waiting', { status: s.status })) return;
  s.status = 'normal';
  startBullyElection(s, 'noAnnouncement', ctx);
}

export function onCoordinatorMessage(
  s: BullyState,
  m: CoordinatorMessage,
  ctx: BullyMessageContext,
): void {
  const j = ctx.rank(m.leader);
  const i = ctx.rank(ctx.self);
  if (ctx.when('CO2', j < i, { j, i })) {
    startBullyElection(s, 'lowerClaims', ctx);
    return;
  }
  ctx.rule('CO1');
  s.announcedUs = ctx.now;
  followLeader(s, m.leader, 'announced', ctx);
}

/** Makes this node the leader and announces it with COORDINATOR. */
export function becomeLeader(s: BullyState, why: string, ctx: BullyContext): void {
  stopTimers(s, ctx);
  s.status = 'normal';
  s.leader = ctx.self;
  s.announcedUs = ctx.now;
  ctx.becomes('leader', why);
  ctx.believes(ctx.self, ctx.rank(ctx.self));
  const recipients = ctx.params.announceTo === 'all' ? ctx.peers : getLowerNodes(ctx);
  for (const node of recipients) ctx.send(node, { type: 'COORDINATOR', leader: ctx.self });
}

/** Accepts a leader and starts pinging it. */
export function followLeader(s: BullyState, leader: NodeId, why: string, ctx: BullyContext): void {
  stopTimers(s, ctx);
  s.status = 'normal';
  s.leader = leader;
  ctx.becomes('follower', why);
  ctx.believes(leader, ctx.rank(leader));
  startPinging(ctx);
}

/**
 * Assigns this election a number for display, because Bully has no terms. The number is unique
 * across nodes and is never sent in a message.
 */
export function recordElectionAttemptNumber(s: BullyState, ctx: BullyContext): void {
  ctx.attempt(s.bids * ctx.all.length + ctx.all.indexOf(ctx.self) + 1);
  s.bids += 1;
}

function stopTimers(s: BullyState, ctx: BullyContext): void {
  stopPinging(s, ctx);
  ctx.cancelTimer('okWait');
  ctx.cancelTimer('coordWait');
}
