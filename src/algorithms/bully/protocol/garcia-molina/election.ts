/**
 * The paper's Election procedure. A node checks that no higher node is alive, halts all lower nodes, and only then
 * becomes the coordinator and distributes the task. Each step calls a list of nodes, and the last reply or timeout
 * starts the next step. `why` is the reason that the UI shows for a role change.
 */
import type { NodeId } from '../../../../engine/protocol';
import { getHigherNodes, getLowerNodes } from '../ranks';
import { acceptReply, callNextOrFinish, cancelCalls, startCalls } from './caller';
import { getIdleRole, startIdleTimer, stopCallsAndTimers } from './idle';
import type { Call, Context, MessageContext, State } from './types';

function sortByRank(nodes: readonly NodeId[], ctx: Context): readonly NodeId[] {
  return nodes.toSorted((a, b) => ctx.rank(a) - ctx.rank(b));
}

/** Step 1: check whether any higher node is alive. */
export function startElection(state: State, why: string, ctx: Context): void {
  stopCallsAndTimers(state, ctx);
  // The algorithm has no terms, so the UI shows this number instead. It is never sent.
  ctx.attempt(state.bids * ctx.all.length + ctx.all.indexOf(ctx.self) + 1);
  state.bids += 1;
  const higherNodes = getHigherNodes(ctx);
  if (!ctx.when('AS1', higherNodes.length > 0, { nodes: higherNodes.length })) {
    ctx.rule('HA1');
    haltLowerNodes(state, why, ctx);
    return;
  }
  ctx.becomes('asking', why);
  startCalls(state, 'higher', sortByRank(higherNodes, ctx), ctx);
}

/** Leaves the election to the higher node that replied. If it does not take over, the next timeout starts a new election. */
export function yieldToHigherNode(state: State, ctx: Context): void {
  cancelCalls(state, ctx);
  ctx.becomes(getIdleRole(state, ctx), 'answered');
  startIdleTimer(state, ctx);
}

/** Step 2: no higher node is alive, so the node halts itself and then the lower nodes in descending order. */
function haltLowerNodes(state: State, why: string, ctx: Context): void {
  state.s = 'ELECTION';
  state.h = ctx.self;
  state.c = null;
  state.up = [];
  ctx.becomes('halting', why);
  const lowerNodes = getLowerNodes(ctx);
  if (ctx.when('NC1', lowerNodes.length === 0, { nodes: lowerNodes.length })) {
    becomeCoordinator(state, ctx);
    return;
  }
  ctx.believes(null, null);
  startCalls(state, 'halting', sortByRank(lowerNodes, ctx).toReversed(), ctx);
}

export function onHaltReply(state: State, reply: Call, ctx: MessageContext): void {
  if (!acceptReply('HA2', state, reply, ctx)) return;
  ctx.rule('HA2');
  state.up = [...state.up, ctx.from];
  if (callNextOrFinish('NC1', state, ctx)) becomeCoordinator(state, ctx);
}

/** Step 3: all live lower nodes have halted, so this node becomes the coordinator. */
function becomeCoordinator(state: State, ctx: Context): void {
  const { up } = state;
  state.c = ctx.self;
  state.s = 'REORGANIZATION';
  ctx.becomes('appointing', 'haltedAll');
  ctx.believes(ctx.self, ctx.rank(ctx.self));
  if (ctx.when('RD1', up.length === 0, { nodes: up.length })) distributeTask(state, ctx);
  else startCalls(state, 'informing', up, ctx);
}

export function onNewCoordinatorReply(state: State, reply: Call, ctx: MessageContext): void {
  if (!acceptReply('NC2', state, reply, ctx)) return;
  ctx.rule('NC2');
  if (callNextOrFinish('RD1', state, ctx)) distributeTask(state, ctx);
}

/** Step 4: the new coordinator sends each node its task. */
function distributeTask(state: State, ctx: Context): void {
  const { up } = state;
  state.d = [ctx.self, ...up];
  if (ctx.when('NO1', up.length === 0, { nodes: up.length })) becomeNormal(state, ctx);
  else startCalls(state, 'readying', up, ctx);
}

export function onReadyReply(state: State, reply: Call, ctx: MessageContext): void {
  if (!acceptReply('RD2', state, reply, ctx)) return;
  ctx.rule('RD2');
  if (callNextOrFinish('NO1', state, ctx)) becomeNormal(state, ctx);
}

/** Step 5: every node has its task, so the coordinator starts normal operation. */
function becomeNormal(state: State, ctx: Context): void {
  state.s = 'NORMAL';
  cancelCalls(state, ctx);
  ctx.becomes('leader', 'allReady');
  startIdleTimer(state, ctx);
}

/** A call in one of the steps went unanswered, so the callee is assumed to be down. */
export function onElectionCallTimeout(state: State, ctx: Context): void {
  const { stage } = state;
  if (ctx.when('AS3', stage === 'higher', { stage })) {
    if (callNextOrFinish('HA1', state, ctx)) haltLowerNodes(state, 'silence', ctx);
  } else if (ctx.when('HA3', stage === 'halting', { stage })) {
    if (callNextOrFinish('NC1', state, ctx)) becomeCoordinator(state, ctx);
  } else if (ctx.when('NC3', stage === 'informing' || stage === 'readying', { stage })) {
    startElection(state, 'lostOne', ctx);
  }
}
