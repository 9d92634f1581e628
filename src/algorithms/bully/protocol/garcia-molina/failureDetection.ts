/**
 * The paper's Check and Timeout procedures. The coordinator polls the other nodes periodically, followers call a
 * silent coordinator, and halted nodes eventually time out. The user can fire any timer manually at any time, so each
 * timer handler first checks the node's state.
 */
import type { NodeId } from '../../../../engine/protocol';
import { acceptReply, callNext, cancelCalls, startCalls } from './caller';
import { onElectionCallTimeout, startElection, yieldToHigherNode } from './election';
import { isElectionUnfinished, startIdleTimer } from './idle';
import type { AreYouNormalReply, Call, Context, MessageContext, State } from './types';

/** The Check procedure: the coordinator asks every other node whether it is NORMAL. */
export function onCheckTimer(state: State, ctx: Context): void {
  const { s, c, stage } = state;
  if (!ctx.given('CK1', s === 'NORMAL', { s })) return;
  if (!ctx.given('CK1', c === ctx.self, { c })) return;
  if (!ctx.given('CK1', ctx.peers.length > 0, { nodes: ctx.peers.length })) return;
  ctx.setTimer('check', ctx.params.pingEveryUs);
  // The previous check may still be running if several nodes are down.
  if (ctx.when('CK1', stage === null, { stage })) startCalls(state, 'checking', ctx.peers, ctx);
}

export function onAreYouNormalReply(
  state: State,
  reply: AreYouNormalReply,
  ctx: MessageContext,
): void {
  if (!acceptReply('CK2', state, reply, ctx)) return;
  if (ctx.when('CK2', reply.normal, { normal: reply.normal })) {
    checkNext(state, ctx);
    return;
  }
  ctx.rule('CK3');
  startElection(state, 'notNormal', ctx);
}

function checkNext(state: State, ctx: Context): void {
  if (!callNext(state, ctx)) cancelCalls(state, ctx);
}

export function onCallTimeout(state: State, ctx: Context): void {
  // An unresponsive node does not trigger an election, because a crashed node announces itself when it recovers.
  if (ctx.when('CK4', state.stage === 'checking', { stage: state.stage })) checkNext(state, ctx);
  else onElectionCallTimeout(state, ctx);
}

/** The Timeout procedure in NORMAL and REORGANIZATION: the coordinator has been silent for a full period. */
export function onSilence(state: State, ctx: Context): void {
  const { s, c, stage } = state;
  if (!ctx.given('TO1', s !== 'ELECTION', { s })) return;
  if (!ctx.given('TO1', c !== null && c !== ctx.self, { c })) return;
  if (ctx.when('TO1', stage === null, { stage })) startCalls(state, 'asking', [c as NodeId], ctx);
}

/** The reply comes from a higher node during an election, or else from the coordinator that was silent. */
export function onAreYouThereReply(state: State, reply: Call, ctx: MessageContext): void {
  if (!acceptReply('AS2', state, reply, ctx)) return;
  if (ctx.when('AS2', state.stage === 'higher', { stage: state.stage })) {
    yieldToHigherNode(state, ctx);
    return;
  }
  ctx.rule('TO2');
  cancelCalls(state, ctx);
  startIdleTimer(state, ctx);
}

/** The coordinator did not reply to AreYouThere, so the node suspects it. */
export function onPingTimeout(state: State, ctx: Context): void {
  const { stage } = state;
  const isElecting = stage !== null && stage !== 'asking' && stage !== 'checking';
  if (ctx.when('TO3', !isElecting, { stage })) startElection(state, 'suspects', ctx);
}

/** The Timeout procedure in ELECTION: the node has waited too long for the election to finish. */
export function onElectionTimeout(state: State, ctx: Context): void {
  const { s, c, stage } = state;
  if (!ctx.given('TO4', isElectionUnfinished(state, ctx), { s, c })) return;
  if (ctx.when('TO4', stage === null, { stage })) startElection(state, 'standstill', ctx);
}
