/**
 * Ensemble coordination on top of the embedded FLE layer: role changes, forwarded writes, session
 * revalidation and session keepalives. Session expiry is here too, because only the ensemble leader
 * decides it. Source: Learner.java, LeaderZooKeeperServer, SessionTrackerImpl.
 */
import type { PartCall } from '../../../engine/protocol';
import { close } from './connections';
import { leads, overdue, own, serves, touch, trackAll, untilTick } from './sessions';
import { accept, applyAll, isAlone, sizeOf, submit, txnOf } from './writing';
import type {
  Request,
  Revalidate,
  ServerContext,
  ServerMessageContext,
  ServerRole,
  ServerState,
  Touch,
  Txn,
} from './types';

export function onStart(s: ServerState, ctx: ServerContext): void {
  ctx.rule('ST1');
  begin(s, 'start', ctx);
}

/**
 * `s.stable` has been restored from disk. In an ensemble, the tree is rebuilt from the log instead.
 */
export function onRestart(s: ServerState, ctx: ServerContext): void {
  ctx.rule('ST2');
  if (s.stable.tree !== null) s.tree = s.stable.tree;
  begin(s, 'restart', ctx);
}

function begin(s: ServerState, why: 'start' | 'restart', ctx: ServerContext): void {
  if (!isAlone(ctx)) {
    ctx.becomes('looking', why);
    ctx.down({ call: why });
    return;
  }
  s.role = 'serving';
  s.leader = ctx.self;
  trackAll(s, ctx);
  ctx.becomes('serving', why);
}

/** Handles the FLE layer's report that this server's role in the ensemble has changed. */
export function onStanding(s: ServerState, event: PartCall, ctx: ServerContext): void {
  const role = event['role'] as ServerRole;
  const served = serves(s);
  s.role = role;
  s.leader = event['leader'] as ServerState['leader'];
  s.epoch = Number(event['epoch']);
  ctx.becomes(role, 'ensemble');
  if (ctx.when('LE1', role === 'leading', { role })) {
    trackAll(s, ctx);
  } else if (ctx.when('LE2', role === 'following', { role })) {
    s.touched = [];
    ctx.setTimer('touch', Math.max(1, Math.floor(ctx.params.tickUs / 2)));
  } else if (ctx.when('LE3', served)) {
    leave(s, ctx);
  }
}

/**
 * Closes all client connections after losing the ensemble leader, so that the clients try another
 * server.
 */
function leave(s: ServerState, ctx: ServerContext): void {
  ctx.cancelTimer('tick');
  ctx.cancelTimer('touch');
  s.tracked = [];
  s.closing = [];
  s.taken = [];
  s.touched = [];
  for (const conn of s.conns) close(s, conn, ctx);
}

/** Applies the transactions that the FLE layer has newly committed. */
export function onCommitted(s: ServerState, _event: PartCall, ctx: ServerContext): void {
  const commands = ctx.down({ call: 'read', from: s.tree.zxid }) as readonly (string | null)[];
  const txns = commands.flatMap((text) => (text === null ? [] : [JSON.parse(text) as Txn]));
  if (txns.length > 0) applyAll(s, txns, ctx);
}

// ------------------------------------------------------------------------ forwarded requests

function isOurs(s: ServerState, epoch: number): boolean {
  return s.role === 'leading' && s.epoch === epoch;
}

export function onRequest(s: ServerState, m: Request, ctx: ServerMessageContext): void {
  const txn = txnOf(m, ctx.from);
  if (!isOurs(s, m.epoch) || txn === null || isCopy(s, m)) return;
  const { client, conn, at } = m;
  s.taken = [...s.taken.filter((one) => one.client !== client), { client, conn, at }];
  accept(s, txn, ctx);
}

/**
 * True for an already accepted write that the user duplicated in flight. TCP would deliver it only
 * once.
 */
function isCopy({ taken }: ServerState, { client, conn, at }: Request): boolean {
  return taken.some((one) => one.client === client && one.conn === conn && one.at >= at);
}

export function onRevalidate(s: ServerState, m: Revalidate, ctx: ServerMessageContext): void {
  if (!isOurs(s, m.epoch)) return;
  ctx.rule('RV1');
  own(s, m.session, ctx.from, m.conn, ctx);
  const { client, conn } = m;
  ctx.reply({ type: 'RevalidateReply', client, conn, upTo: sizeOf(s, ctx) });
}

/** A follower reports its recently active sessions to the ensemble leader. */
export function onTouchDue(s: ServerState, ctx: ServerContext): void {
  if (s.role !== 'following' || s.leader === null) return; // The check above ignores a timer that was fired manually in the wrong state.
  ctx.setTimer('touch', Math.max(1, Math.floor(ctx.params.tickUs / 2)));
  if (!ctx.when('TO1', s.touched.length > 0, { heard: s.touched.length, none: 0 })) return;
  ctx.send(s.leader, { type: 'Touch', epoch: s.epoch, sessions: s.touched });
  s.touched = [];
}

export function onTouch(s: ServerState, m: Touch, ctx: ServerMessageContext): void {
  if (!isOurs(s, m.epoch)) return;
  ctx.rule('TO2');
  for (const session of m.sessions) touch(s, session, ctx);
}

// ----------------------------------------------------------------------------------- expiry

/**
 * Closes expired sessions on each tick. One transaction closes a session and deletes its znodes.
 */
export function onTick(s: ServerState, ctx: ServerContext): void {
  if (!leads(s)) return; // The check above ignores a timer that was fired manually in the wrong state.
  ctx.setTimer('tick', untilTick(s, ctx.now, ctx.params));
  const sessions = overdue(s, ctx.now);
  if (!ctx.when('EX1', sessions.length > 0, { over: sessions })) return;
  s.closing = [...s.closing, ...sessions];
  submit(
    s,
    sessions.map((session) => ({ op: 'close', session })),
    ctx,
  );
}
