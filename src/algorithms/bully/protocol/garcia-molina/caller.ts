/**
 * Makes remote calls as in Garcia-Molina's paper: one at a time, and a missing reply proves that the callee is down.
 * Each call has an ID. A reply with a different ID, or from a different node, is late and is ignored.
 */
import type { NodeId } from '../../../../engine/protocol';
import { startTimeout } from '../inclusiveTimeout';
import type { Call, Context, MessageContext, Stage, State } from './types';

const MAX_CALL_ID_BLOCK = 999_999;
const CALL_ID_BLOCK_SIZE = 1000;

/** A starting node picks a random block of IDs, so that a reply from before a crash does not match a new call. */
export function pickFirstCallId(state: State, ctx: Context): void {
  state.call = ctx.random.between(0, MAX_CALL_ID_BLOCK) * CALL_ID_BLOCK_SIZE;
}

/** Calls each of `nodes` in turn. `stage` determines the type of call. `nodes` must not be empty. */
export function startCalls(
  state: State,
  stage: Stage,
  nodes: readonly NodeId[],
  ctx: Context,
): void {
  state.stage = stage;
  state.calling = nodes;
  sendCall(state, ctx);
}

function sendCall(state: State, ctx: Context): void {
  const to = state.calling[0];
  if (to === undefined) return;
  state.call += 1;
  const { stage, call } = state;
  if (stage === 'halting') ctx.send(to, { type: 'Halt', call });
  else if (stage === 'informing') ctx.send(to, { type: 'NewCoordinator', call });
  else if (stage === 'readying') ctx.send(to, { type: 'Ready', call, d: state.d });
  else if (stage === 'checking') ctx.send(to, { type: 'AreYouNormal', call });
  else ctx.send(to, { type: 'AreYouThere', call });
  if (stage === 'asking') startTimeout(state, 'pingWait', ctx.params.pingWaitUs, ctx);
  else startTimeout(state, 'callWait', ctx.params.okWaitUs, ctx);
}

/** Calls the next node in the queue. Returns false if the queue is empty. */
export function callNext(state: State, ctx: Context): boolean {
  state.calling = state.calling.slice(1);
  if (state.calling.length === 0) return false;
  sendCall(state, ctx);
  return true;
}

/** Calls the next node in the queue and returns false. If no node is left, records `nextRule` and returns true. */
export function callNextOrFinish(nextRule: string, state: State, ctx: Context): boolean {
  const { calling } = state;
  return ctx.when(nextRule, !callNext(state, ctx), { calling });
}

/** Abandons the pending call and all remaining calls of the current stage. */
export function cancelCalls(state: State, ctx: Context): void {
  state.stage = null;
  state.calling = [];
  ctx.cancelTimer('callWait');
  ctx.cancelTimer('pingWait');
}

/**
 * If this is the reply to the pending call, cancels the call timeout and returns true. Any other
 * reply is ignored as late (rule LA1). The comparison is recorded under `rule` for display.
 */
export function acceptReply(rule: string, state: State, reply: Call, ctx: MessageContext): boolean {
  const callee = state.calling[0] ?? null;
  const isExpected = state.stage !== null && reply.call === state.call && ctx.from === callee;
  const values = { expected: state.call, callee, received: reply.call };
  ctx.given(rule, isExpected, values);
  if (ctx.when('LA1', !isExpected, values)) return false;
  ctx.cancelTimer('callWait');
  ctx.cancelTimer('pingWait');
  return true;
}
