/**
 * Remote calls as in Garcia-Molina's paper: they are made one at a time, and a missing reply proves
 * that the callee is down. Each call has an ID. A reply with a different ID, or from a different
 * node, is late and is ignored.
 */
import type { NodeId } from '../../../../engine/protocol';
import { startReplyTimeout } from '../inclusiveTimeout';
import type {
  RemoteCallMessage,
  GarciaMolinaContext,
  GarciaMolinaMessageContext,
  GarciaMolinaState,
  ElectionCallStage,
} from '../types';

/**
 * The highest block number for call IDs. A starting node picks a random block of IDs, so that a
 * reply from before a crash does not match a new call.
 */
const MAX_CALL_ID_BLOCK = 999_999;
const CALL_ID_BLOCK_SIZE = 1000;

/** Picks a random starting point for call IDs after a start or restart. */
export function randomizeFirstCallId(s: GarciaMolinaState, ctx: GarciaMolinaContext): void {
  s.call = ctx.random.between(0, MAX_CALL_ID_BLOCK) * CALL_ID_BLOCK_SIZE;
}

/**
 * Calls each of `nodes` in turn. `stage` determines the type of call. `nodes` must not be empty.
 */
export function startSequentialCalls(
  s: GarciaMolinaState,
  stage: ElectionCallStage,
  nodes: readonly NodeId[],
  ctx: GarciaMolinaContext,
): void {
  s.stage = stage;
  s.calling = nodes;
  sendCurrentCall(s, ctx);
}

/** Calls the next node in the queue. Returns false if the queue is empty. */
export function callNextNode(s: GarciaMolinaState, ctx: GarciaMolinaContext): boolean {
  s.calling = s.calling.slice(1);
  if (s.calling.length === 0) return false;
  sendCurrentCall(s, ctx);
  return true;
}

/**
 * Calls the next node in the queue and returns false. If no node is left, records that `nextRule`
 * applied and returns true.
 */
export function callNextNodeOrFinishStage(
  nextRule: string,
  s: GarciaMolinaState,
  ctx: GarciaMolinaContext,
): boolean {
  const { calling } = s;
  return ctx.when(nextRule, !callNextNode(s, ctx), { calling });
}

/** Abandons the pending call and all remaining calls of the current stage. */
export function cancelPendingCalls(s: GarciaMolinaState, ctx: GarciaMolinaContext): void {
  s.stage = null;
  s.calling = [];
  ctx.cancelTimer('callWait');
  ctx.cancelTimer('pingWait');
}

function sendCurrentCall(s: GarciaMolinaState, ctx: GarciaMolinaContext): void {
  const to = s.calling[0];
  if (to === undefined) return;
  s.call += 1;
  const { call } = s;
  if (s.stage === 'halting') ctx.send(to, { type: 'Halt', call });
  else if (s.stage === 'informing') ctx.send(to, { type: 'NewCoordinator', call });
  else if (s.stage === 'readying') ctx.send(to, { type: 'Ready', call, d: s.d });
  else if (s.stage === 'checking') ctx.send(to, { type: 'AreYouNormal', call });
  else ctx.send(to, { type: 'AreYouThere', call });
  if (s.stage === 'asking') startReplyTimeout(s, 'pingWait', ctx.params.pingWaitUs, ctx);
  else startReplyTimeout(s, 'callWait', ctx.params.okWaitUs, ctx);
}

/**
 * If `m` is the reply to the pending call, cancels the call timeout and returns true. Any other
 * reply is ignored as late (rule LA1). The comparison is recorded under `rule` for display.
 */
export function acceptReplyToPendingCall(
  rule: string,
  s: GarciaMolinaState,
  m: RemoteCallMessage,
  ctx: GarciaMolinaMessageContext,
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
