/**
 * Remote calls as the paper has them: one at a time, each answered at once or taken for proof that the
 * other is down. A call bears a number; an answer with another number, or of another node, is late and
 * means nothing. What follows from an answer or a silence is not here but in `election.ts` and `watching.ts`.
 */
import type { NodeId } from '../../../../engine/protocol';
import { startWait } from '../deadline';
import type { Call, OriginalContext, OriginalMessageContext, OriginalState, Stage } from '../types';

/** Numbers of calls begin anywhere below this, so that an answer from before a crash finds no taker. */
const FIRST_CALL_MAX = 999_999;
const CALLS_EACH = 1000;

/** Draws where the numbers of this incarnation begin. */
export function beginNumbers(s: OriginalState, ctx: OriginalContext): void {
  s.call = ctx.random.between(0, FIRST_CALL_MAX) * CALLS_EACH;
}

/** Begins to call these nodes one after another, for what the stage says. There is at least one. */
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

/** Goes on to the next node; false if that was the last one. */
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

/** Calls nobody any more, whatever it was for. */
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

/** True if `m` replies to the open call, which is the first condition of `rule`. Otherwise LA1 applies. */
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
