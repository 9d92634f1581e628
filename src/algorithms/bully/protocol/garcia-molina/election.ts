/**
 * The Election procedure of the original Bully algorithm (H. Garcia-Molina, "Elections in a
 * Distributed Computing System", 1982). A node checks that no higher node is alive, halts all lower
 * nodes, and only then becomes the coordinator and distributes the task. Start reading at
 * `startGarciaMolinaElection`.
 */
import type { NodeId } from '../../../../engine/protocol';
import type {
  RemoteCallMessage,
  GarciaMolinaContext,
  GarciaMolinaMessageContext,
  GarciaMolinaState,
  GarciaMolinaTimer,
} from '../types';
import {
  startSequentialCalls,
  callNextNodeOrFinishStage,
  acceptReplyToPendingCall,
  cancelPendingCalls,
} from './remoteCalls';
import { getRoleWhenNoCallPending, startTimerForCurrentState } from './idleRoleAndTimer';

const TIMERS: readonly GarciaMolinaTimer[] = [
  'callWait',
  'pingWait',
  'silence',
  'coordWait',
  'check',
];

function sortByRank(nodes: readonly NodeId[], ctx: GarciaMolinaContext): readonly NodeId[] {
  return nodes.slice().sort((a, b) => ctx.rank(a) - ctx.rank(b));
}

export function stopCallsAndTimers(s: GarciaMolinaState, ctx: GarciaMolinaContext): void {
  cancelPendingCalls(s, ctx);
  for (const timer of TIMERS) ctx.cancelTimer(timer);
}

/**
 * Step 1 of Election(): check whether any higher node is alive. `why` is the reason that the UI
 * shows for the role change.
 */
export function startGarciaMolinaElection(
  s: GarciaMolinaState,
  why: string,
  ctx: GarciaMolinaContext,
): void {
  stopCallsAndTimers(s, ctx);
  // Number this election for display, because the algorithm has no terms. The number is never sent
  // in a message.
  ctx.attempt(s.bids * ctx.all.length + ctx.all.indexOf(ctx.self) + 1);
  s.bids += 1;
  const higherNodes = ctx.peers.filter((peer) => ctx.rank(peer) > ctx.rank(ctx.self));
  if (!ctx.when('AS1', higherNodes.length > 0, { nodes: higherNodes.length })) {
    ctx.rule('HA1');
    haltLowerNodes(s, why, ctx);
    return;
  }
  ctx.becomes('asking', why);
  startSequentialCalls(s, 'higher', sortByRank(higherNodes, ctx), ctx);
}

/**
 * Step 2: no higher node is alive, so the node halts itself and then the lower nodes in descending
 * order.
 */
function haltLowerNodes(s: GarciaMolinaState, why: string, ctx: GarciaMolinaContext): void {
  s.s = 'ELECTION';
  s.h = ctx.self;
  s.c = null;
  s.up = [];
  ctx.becomes('halting', why);
  const lowerNodes = ctx.peers.filter((peer) => ctx.rank(peer) < ctx.rank(ctx.self));
  if (ctx.when('NC1', lowerNodes.length === 0, { nodes: lowerNodes.length })) {
    becomeCoordinator(s, ctx);
    return;
  }
  ctx.believes(null, null);
  startSequentialCalls(s, 'halting', sortByRank(lowerNodes, ctx).toReversed(), ctx);
}

/** Step 3: all live lower nodes have halted, so this node becomes the coordinator. */
function becomeCoordinator(s: GarciaMolinaState, ctx: GarciaMolinaContext): void {
  s.c = ctx.self;
  s.s = 'REORGANIZATION';
  ctx.becomes('appointing', 'haltedAll');
  ctx.believes(ctx.self, ctx.rank(ctx.self));
  if (ctx.when('RD1', s.up.length === 0, { nodes: s.up.length })) distributeTask(s, ctx);
  else startSequentialCalls(s, 'informing', s.up, ctx);
}

/**
 * Step 4 of the election: the new coordinator sends each node its task. In this simulation, the
 * task is the list of nodes that the coordinator believes are up.
 */
function distributeTask(s: GarciaMolinaState, ctx: GarciaMolinaContext): void {
  s.d = [ctx.self, ...s.up];
  if (ctx.when('NO1', s.up.length === 0, { nodes: s.up.length })) enterNormalState(s, ctx);
  else startSequentialCalls(s, 'readying', s.up, ctx);
}

/** Step 5 of the election: the coordinator enters the NORMAL state. */
function enterNormalState(s: GarciaMolinaState, ctx: GarciaMolinaContext): void {
  s.s = 'NORMAL';
  cancelPendingCalls(s, ctx);
  ctx.becomes('leader', 'allReady');
  startTimerForCurrentState(s, ctx);
}

/**
 * Leaves the election to the higher node that replied. If that node does not take over, the next
 * timeout starts a new election.
 */
export function onHigherNodeAlive(s: GarciaMolinaState, ctx: GarciaMolinaMessageContext): void {
  cancelPendingCalls(s, ctx);
  ctx.becomes(getRoleWhenNoCallPending(s, ctx), 'answered');
  startTimerForCurrentState(s, ctx);
}

export function onHaltReply(
  s: GarciaMolinaState,
  m: RemoteCallMessage,
  ctx: GarciaMolinaMessageContext,
): void {
  if (!acceptReplyToPendingCall('HA2', s, m, ctx)) return;
  ctx.rule('HA2');
  s.up = [...s.up, ctx.from];
  if (callNextNodeOrFinishStage('NC1', s, ctx)) becomeCoordinator(s, ctx);
}

export function onNewCoordinatorReply(
  s: GarciaMolinaState,
  m: RemoteCallMessage,
  ctx: GarciaMolinaMessageContext,
): void {
  if (!acceptReplyToPendingCall('NC2', s, m, ctx)) return;
  ctx.rule('NC2');
  if (callNextNodeOrFinishStage('RD1', s, ctx)) distributeTask(s, ctx);
}

export function onReadyReply(
  s: GarciaMolinaState,
  m: RemoteCallMessage,
  ctx: GarciaMolinaMessageContext,
): void {
  if (!acceptReplyToPendingCall('RD2', s, m, ctx)) return;
  ctx.rule('RD2');
  if (callNextNodeOrFinishStage('NO1', s, ctx)) enterNormalState(s, ctx);
}

/** Handles an unanswered call during an election by assuming that the callee is down. */
export function onElectionCallTimeout(s: GarciaMolinaState, ctx: GarciaMolinaContext): void {
  const { stage } = s;
  if (ctx.when('AS3', stage === 'higher', { stage })) {
    if (callNextNodeOrFinishStage('HA1', s, ctx)) haltLowerNodes(s, 'silence', ctx);
  } else if (ctx.when('HA3', stage === 'halting', { stage })) {
    if (callNextNodeOrFinishStage('NC1', s, ctx)) becomeCoordinator(s, ctx);
  } else if (ctx.when('NC3', stage === 'informing' || stage === 'readying', { stage })) {
    startGarciaMolinaElection(s, 'lostOne', ctx);
  }
}
