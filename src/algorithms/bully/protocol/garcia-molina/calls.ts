/**
 * Remote calls as in Garcia-Molina's paper: they are made one at a time, and a missing reply proves
 * that the callee is down. Each call has an ID. A reply with a different ID, or from a different
 * node, is late and is ignored.
 */
import type { NodeId } from '../../../../engine/protocol';
import { startWait } from '../deadline';
import type { Call, OriginalContext, OriginalMessageContext, OriginalState, Stage } from '../types';

/**
 * Call IDs start in a random block up to this one, so that a reply from before a crash does not
 * match a new call.
 */
const FIRST_CALL_MAX = 999_999;
const CALLS_EACH = 1000;

/** Picks a random starting point for call IDs after a start or restart. */
export function beginNumbers(s: OriginalState, ctx: OriginalContext): void {
  s.call = ctx.random.between(0, FIRST_CALL_MAX) * CALLS_EACH;
}

/**
 * Starts calling `nodes` one after another with the call that belongs to `stage`. `nodes` must not
 * be empty.
 */
export function beginCalls(
  s: OriginalState,
  stage: Stage,
  nodes: readonly NodeId[],
  ctx: OriginalContext,
): void {
  s.stage = stage;
  s.calling = nodes;
  callFirst(s, ctx);
}

/** Returns false if there is no node left to call. */
export function callNext(s: OriginalState, ctx: OriginalContext): boolean {
  s.calling = s.calling.slice(1);
  if (s.calling.length === 0) return false;
  callFirst(s, ctx);
  return true;
}

/** Calls the next node. If none is left, the stage is over: `nextRule` applies and the result is true. */
export function finishCall(nextRule: string, s: OriginalState, ctx: OriginalContext): boolean {
  const { calling } = s;
  return ctx.when(nextRule, !callNext(s, ctx), { calling });
}

/** Abandons the pending call and all remaining calls of the current stage. */
export function stopCalls(s: OriginalState, ctx: OriginalContext): void {
  s.stage = null;
  s.calling = [];
  ctx.cancelTimer('callWait');
  ctx.cancelTimer('pingWait');
}

function callFirst(s: OriginalState, ctx: OriginalContext): void {
  const to = s.calling[0];
  if (to === undefined) return;
  s.call += 1;
  const { call } = s;
  if (s.stage === 'halting') ctx.send(to, { type: 'Halt', call });
  else if (s.stage === 'informing') ctx.send(to, { type: 'NewCoordinator', call });
  else if (s.stage === 'readying') ctx.send(to, { type: 'Ready', call, d: s.d });
  else if (s.stage === 'checking') ctx.send(to, { type: 'AreYouNormal', call });
  else ctx.send(to, { type: 'AreYouThere', call });
  if (s.stage === 'asking') startWait(s, 'pingWait', ctx.params.pingWaitUs, ctx);
  else startWait(s, 'callWait', ctx.params.okWaitUs, ctx);
}

/**
 * Returns true and cancels the timeout if `m` replies to the pending call, which is the first
 * condition of `rule`. Otherwise rule LA1 applies.
 */
export function isAnswer(
  rule: string,
  s: OriginalState,
  m: Call,
  ctx: OriginalMessageContext,
): boolean {
  const callee = s.calling[0] ?? null;
  const isExpected = s.stage !== null && m.call === s.call && ctx.from === callee;
  const values = { expected: s.call, callee, received: m.call };
  ctx.given(rule, isExpected, values);
  if (ctx.when('LA1', !isExpected, values)) return false;
  ctx.cancelTimer('callWait');
  ctx.cancelTimer('pingWait');
  return true;
}
