/**
 * Ensemble coordination on top of the embedded FLE layer: role changes, forwarded writes, session
 * revalidation and session keepalives. Session expiry is here too, because only the ensemble leader
 * decides it. Source: Learner.java, LeaderZooKeeperServer, SessionTrackerImpl.
 */
import type { InterLayerCall } from '../../../engine/protocol';
import { closeClientConnection } from './serverConnections';
import {
  isEnsembleLeaderOrStandalone,
  findExpiredSessions,
  moveSessionToConnection,
  isServingClients,
  extendSessionExpiry,
  resetSessionTimeouts,
  getTimeUntilSessionExpiryCheck,
} from './sessionTracker';
import {
  submitWriteIfSessionOwner,
  applyCommittedTransactions,
  isStandaloneServer,
  countProposedTransactions,
  submitTransactions,
  parseForwardedWrite,
} from './writePipeline';
import type {
  ForwardedRequest,
  RevalidateSessionRequest,
  ZooKeeperServerContext,
  ZooKeeperServerMessageContext,
  ZooKeeperServerRole,
  ZooKeeperServerState,
  ActiveSessionsReport,
  DataTreeTransaction,
} from './types';

export function onZooKeeperServerStart(s: ZooKeeperServerState, ctx: ZooKeeperServerContext): void {
  ctx.rule('ST1');
  startServer(s, 'start', ctx);
}

/**
 * Restarts a server. A standalone server has its data tree restored from disk, and an ensemble
 * member rebuilds the tree from its log.
 */
export function onZooKeeperServerRestart(
  s: ZooKeeperServerState,
  ctx: ZooKeeperServerContext,
): void {
  ctx.rule('ST2');
  if (s.stable.tree !== null) s.tree = s.stable.tree;
  startServer(s, 'restart', ctx);
}

function startServer(
  s: ZooKeeperServerState,
  why: 'start' | 'restart',
  ctx: ZooKeeperServerContext,
): void {
  if (!isStandaloneServer(ctx)) {
    ctx.becomes('looking', why);
    ctx.down({ call: why });
    return;
  }
  s.role = 'serving';
  s.leader = ctx.self;
  resetSessionTimeouts(s, ctx);
  ctx.becomes('serving', why);
}

/** Handles the FLE layer's report that this server's role in the ensemble has changed. */
export function onEnsembleRoleChange(
  s: ZooKeeperServerState,
  event: InterLayerCall,
  ctx: ZooKeeperServerContext,
): void {
  const role = event['role'] as ZooKeeperServerRole;
  const wasServing = isServingClients(s);
  s.role = role;
  s.leader = event['leader'] as ZooKeeperServerState['leader'];
  s.epoch = Number(event['epoch']);
  ctx.becomes(role, 'ensemble');
  if (ctx.when('LE1', role === 'leading', { role })) {
    resetSessionTimeouts(s, ctx);
  } else if (ctx.when('LE2', role === 'following', { role })) {
    s.touched = [];
    ctx.setTimer('touch', Math.max(1, Math.floor(ctx.params.tickUs / 2)));
  } else if (ctx.when('LE3', wasServing)) {
    stopServing(s, ctx);
  }
}

/**
 * Closes all client connections after losing the ensemble leader, so that the clients try another
 * server.
 */
function stopServing(s: ZooKeeperServerState, ctx: ZooKeeperServerContext): void {
  ctx.cancelTimer('tick');
  ctx.cancelTimer('touch');
  s.tracked = [];
  s.closing = [];
  s.taken = [];
  s.touched = [];
  for (const conn of s.conns) closeClientConnection(s, conn, ctx);
}

/** Applies the transactions that the FLE layer has newly committed. */
export function onTransactionsCommitted(
  s: ZooKeeperServerState,
  _event: InterLayerCall,
  ctx: ZooKeeperServerContext,
): void {
  const commands = ctx.down({ call: 'read', from: s.tree.zxid }) as readonly (string | null)[];
  const txns = commands.flatMap((text) =>
    text === null ? [] : [JSON.parse(text) as DataTreeTransaction],
  );
  if (txns.length > 0) applyCommittedTransactions(s, txns, ctx);
}

function isLeaderOfEpoch(s: ZooKeeperServerState, epoch: number): boolean {
  return s.role === 'leading' && s.epoch === epoch;
}

export function onForwardedRequest(
  s: ZooKeeperServerState,
  m: ForwardedRequest,
  ctx: ZooKeeperServerMessageContext,
): void {
  const txn = parseForwardedWrite(m, ctx.from);
  if (!isLeaderOfEpoch(s, m.epoch) || txn === null || isDuplicateRequest(s, m)) return;
  const { client, conn, at } = m;
  s.taken = [...s.taken.filter((one) => one.client !== client), { client, conn, at }];
  submitWriteIfSessionOwner(s, txn, ctx);
}

/**
 * True if this write is a copy of one that was already accepted. TCP would deliver it once, but the
 * user can duplicate messages in the simulator.
 */
function isDuplicateRequest(
  { taken }: ZooKeeperServerState,
  { client, conn, at }: ForwardedRequest,
): boolean {
  return taken.some((one) => one.client === client && one.conn === conn && one.at >= at);
}

export function onRevalidateSession(
  s: ZooKeeperServerState,
  m: RevalidateSessionRequest,
  ctx: ZooKeeperServerMessageContext,
): void {
  if (!isLeaderOfEpoch(s, m.epoch)) return;
  ctx.rule('RV1');
  moveSessionToConnection(s, m.session, ctx.from, m.conn, ctx);
  const { client, conn } = m;
  ctx.reply({ type: 'RevalidateReply', client, conn, upTo: countProposedTransactions(s, ctx) });
}

/** A follower reports its recently active sessions to the ensemble leader. */
export function onReportActiveSessionsTimer(
  s: ZooKeeperServerState,
  ctx: ZooKeeperServerContext,
): void {
  if (s.role !== 'following' || s.leader === null) return; // The early return above is needed because the user can fire this timer in any state.
  ctx.setTimer('touch', Math.max(1, Math.floor(ctx.params.tickUs / 2)));
  if (!ctx.when('TO1', s.touched.length > 0, { heard: s.touched.length, none: 0 })) return;
  ctx.send(s.leader, { type: 'Touch', epoch: s.epoch, sessions: s.touched });
  s.touched = [];
}

export function onActiveSessionsReport(
  s: ZooKeeperServerState,
  m: ActiveSessionsReport,
  ctx: ZooKeeperServerMessageContext,
): void {
  if (!isLeaderOfEpoch(s, m.epoch)) return;
  ctx.rule('TO2');
  for (const session of m.sessions) extendSessionExpiry(s, session, ctx);
}

/**
 * Closes expired sessions on each tick. One transaction closes a session and deletes its znodes.
 */
export function onSessionExpiryTick(s: ZooKeeperServerState, ctx: ZooKeeperServerContext): void {
  if (!isEnsembleLeaderOrStandalone(s)) return; // The early return above is needed because the user can fire this timer in any state.
  ctx.setTimer('tick', getTimeUntilSessionExpiryCheck(s, ctx.now, ctx.params));
  const sessions = findExpiredSessions(s, ctx.now);
  if (!ctx.when('EX1', sessions.length > 0, { over: sessions })) return;
  s.closing = [...s.closing, ...sessions];
  submitTransactions(
    s,
    sessions.map((session) => ({ op: 'close', session })),
    ctx,
  );
}
