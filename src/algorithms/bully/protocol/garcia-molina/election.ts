/**
 * The Election procedure of the original Bully algorithm (H. Garcia-Molina, "Elections in a
 * Distributed Computing System", 1982). A node checks that no higher node is alive, halts all lower
 * nodes, and only then becomes the coordinator and distributes the task. Start reading at
 * `startElection`.
 */
import type { NodeId } from '../../../../engine/protocol';
import type {
  Call,
  OriginalContext,
  OriginalMessageContext,
  OriginalState,
  OriginalTimer,
} from '../types';
import { beginCalls, finishCall, isAnswer, stopCalls } from './calls';
import { roleAtRest, watch } from './resting';

const TIMERS: readonly OriginalTimer[] = ['callWait', 'pingWait', 'silence', 'coordWait', 'check'];

function byRank(nodes: readonly NodeId[], ctx: OriginalContext): readonly NodeId[] {
  return nodes.slice().sort((a, b) => ctx.rank(a) - ctx.rank(b));
}

export function stopAll(s: OriginalState, ctx: OriginalContext): void {
  stopCalls(s, ctx);
  for (const timer of TIMERS) ctx.cancelTimer(timer);
}

/**
 * Step 1 of Election(): check whether any higher node is alive. `why` is the reason that the UI
 * shows for the role change.
 */
export function elect(s: OriginalState, why: string, ctx: OriginalContext): void {
  stopAll(s, ctx);
  // The paper has no terms. The attempt number is derived from the node's index and election count,
  // and is never sent.
  ctx.attempt(s.bids * ctx.all.length + ctx.all.indexOf(ctx.self) + 1);
  s.bids += 1;
  const above = ctx.peers.filter((peer) => ctx.rank(peer) > ctx.rank(ctx.self));
  if (!ctx.when('AS1', above.length > 0, { nodes: above.length })) {
    ctx.rule('HA1');
    halt(s, why, ctx);
    return;
  }
  ctx.becomes('asking', why);
  beginCalls(s, 'higher', byRank(above, ctx), ctx);
}

/**
 * Step 2: no higher node is alive, so the node halts itself and then the lower nodes in descending
 * order.
 */
function halt(s: OriginalState, why: string, ctx: OriginalContext): void {
  s.s = 'ELECTION';
  s.h = ctx.self;
  s.c = null;
  s.up = [];
  ctx.becomes('halting', why);
  const below = ctx.peers.filter((peer) => ctx.rank(peer) < ctx.rank(ctx.self));
  if (ctx.when('NC1', below.length === 0, { nodes: below.length })) {
    appoint(s, ctx);
    return;
  }
  ctx.believes(null, null);
  beginCalls(s, 'halting', byRank(below, ctx).toReversed(), ctx);
}

/** Step 3: all live lower nodes have halted, so this node becomes the coordinator. */
function appoint(s: OriginalState, ctx: OriginalContext): void {
  s.c = ctx.self;
  s.s = 'REORGANIZATION';
  ctx.becomes('appointing', 'haltedAll');
  ctx.believes(ctx.self, ctx.rank(ctx.self));
  if (ctx.when('RD1', s.up.length === 0, { nodes: s.up.length })) handOut(s, ctx);
  else beginCalls(s, 'informing', s.up, ctx);
}

/**
 * Step 4: distribute the task. Any task would do; here it is the list of nodes that the coordinator
 * believes are up.
 */
function handOut(s: OriginalState, ctx: OriginalContext): void {
  s.d = [ctx.self, ...s.up];
  if (ctx.when('NO1', s.up.length === 0, { nodes: s.up.length })) begin(s, ctx);
  else beginCalls(s, 'readying', s.up, ctx);
}

/** Step 5: normal operation begins. */
function begin(s: OriginalState, ctx: OriginalContext): void {
  s.s = 'NORMAL';
  stopCalls(s, ctx);
  ctx.becomes('leader', 'allReady');
  watch(s, ctx);
}

/**
 * Leaves the election to the higher node that replied. If that node does not take over, the next
 * timeout starts a new election.
 */
export function onHigherThere(s: OriginalState, ctx: OriginalMessageContext): void {
  stopCalls(s, ctx);
  ctx.becomes(roleAtRest(s, ctx), 'answered');
  watch(s, ctx);
}

export function onHaltReply(s: OriginalState, m: Call, ctx: OriginalMessageContext): void {
  if (!isAnswer('HA2', s, m, ctx)) return;
  ctx.rule('HA2');
  s.up = [...s.up, ctx.from];
  if (finishCall('NC1', s, ctx)) appoint(s, ctx);
}

export function onNewCoordinatorReply(
  s: OriginalState,
  m: Call,
  ctx: OriginalMessageContext,
): void {
  if (!isAnswer('NC2', s, m, ctx)) return;
  ctx.rule('NC2');
  if (finishCall('RD1', s, ctx)) handOut(s, ctx);
}

export function onReadyReply(s: OriginalState, m: Call, ctx: OriginalMessageContext): void {
  if (!isAnswer('RD2', s, m, ctx)) return;
  ctx.rule('RD2');
  if (finishCall('NO1', s, ctx)) begin(s, ctx);
}

/** Handles an unanswered call during an election by assuming that the callee is down. */
export function onElectionSilence(s: OriginalState, ctx: OriginalContext): void {
  const { stage } = s;
  if (ctx.when('AS3', stage === 'higher', { stage })) {
    if (finishCall('HA1', s, ctx)) halt(s, 'silence', ctx);
  } else if (ctx.when('HA3', stage === 'halting', { stage })) {
    if (finishCall('NC1', s, ctx)) appoint(s, ctx);
  } else if (ctx.when('NC3', stage === 'informing' || stage === 'readying', { stage })) {
    elect(s, 'lostOne', ctx);
  }
}
