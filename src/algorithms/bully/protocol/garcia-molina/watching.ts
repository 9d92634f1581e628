/**
 * How trouble is noticed: the coordinator looks at the others once a period (the paper's Check), the
 * others look after a coordinator that is silent, and nobody stands still in ELECTION for ever (Timeout).
 */
import type { NodeId } from '../../../../engine/protocol';
import type {
  Call,
  NormalAnswer,
  OriginalContext,
  OriginalMessageContext,
  OriginalState,
} from '../types';
import { beginCalls, callNext, isAnswer, stopCalls } from './calls';
import { elect, onElectionSilence, onHigherThere } from './election';
import { watch } from './resting';

/** Check: is everybody that can be reached NORMAL? */
export function onCheck(s: OriginalState, ctx: OriginalContext): void {
  // Made to ring by hand: only a coordinator at work looks.
  if (!ctx.given('CK1', s.s === 'NORMAL', { s: s.s })) return;
  if (!ctx.given('CK1', s.c === ctx.self, { c: s.c })) return;
  if (!ctx.given('CK1', ctx.peers.length > 0, { nodes: ctx.peers.length })) return;
  ctx.setTimer('check', ctx.params.pingEveryUs);
  // The previous check may still be running if many nodes are down.
  if (!ctx.when('CK1', s.stage === null, { stage: s.stage })) return;
  beginCalls(s, 'checking', ctx.peers, ctx);
}

export function onAreYouNormalReply(
  s: OriginalState,
  m: NormalAnswer,
  ctx: OriginalMessageContext,
): void {
  if (!isAnswer('CK2', s, m, ctx)) return;
  if (ctx.when('CK2', m.normal, { normal: m.normal })) {
    checkNext(s, ctx);
    return;
  }
  ctx.rule('CK3');
  elect(s, 'notNormal', ctx);
}

function checkNext(s: OriginalState, ctx: OriginalContext): void {
  if (!callNext(s, ctx)) stopCalls(s, ctx);
}

/** A call got no answer in time. */
export function onCallWait(s: OriginalState, ctx: OriginalContext): void {
  // Who is down is no reason for an election: it will make itself known when it recovers.
  if (ctx.when('CK4', s.stage === 'checking', { stage: s.stage })) checkNext(s, ctx);
  else onElectionSilence(s, ctx);
}

/** Timeout in NORMAL or REORGANIZATION: nothing was heard of the coordinator for a period. */
export function onSilence(s: OriginalState, ctx: OriginalContext): void {
  // Made to ring by hand: it is busy, or has nobody else to look after.
  const { c, stage } = s;
  const hasCoordinator = c !== null && c !== ctx.self;
  if (!ctx.given('TO1', s.s !== 'ELECTION', { s: s.s })) return;
  if (!ctx.given('TO1', hasCoordinator, { c })) return;
  if (ctx.when('TO1', stage === null, { stage })) beginCalls(s, 'asking', [c as NodeId], ctx);
}

export function onAreYouThereReply(s: OriginalState, m: Call, ctx: OriginalMessageContext): void {
  if (!isAnswer('AS2', s, m, ctx)) return;
  if (ctx.when('AS2', s.stage === 'higher', { stage: s.stage })) {
    onHigherThere(s, ctx);
    return;
  }
  ctx.rule('TO2');
  stopCalls(s, ctx);
  watch(s, ctx);
}

/** The coordinator did not say that it is there, or a person says that it is not. */
export function onSuspect(s: OriginalState, ctx: OriginalContext): void {
  const { stage } = s;
  const isElecting = stage !== null && stage !== 'asking' && stage !== 'checking';
  if (ctx.when('TO3', !isElecting, { stage })) elect(s, 'suspects', ctx);
}

/** Timeout in ELECTION: whoever halted this node has not come back to it. */
export function onStandstill(s: OriginalState, ctx: OriginalContext): void {
  const standsStill = s.s === 'ELECTION' || (s.s === 'REORGANIZATION' && s.c === ctx.self);
  if (!ctx.given('TO4', standsStill, { s: s.s, c: s.c })) return;
  if (ctx.when('TO4', s.stage === null, { stage: s.stage })) elect(s, 'standstill', ctx);
}
