/**
 * Failure detection in the Garcia-Molina variant. The coordinator polls the other nodes
 * periodically (the paper's Check procedure). Followers call a silent coordinator, and halted nodes
 * eventually time out (the Timeout procedure).
 */
import type { NodeId } from '../../../../engine/protocol';
import type {
  RemoteCallMessage,
  AreYouNormalReply,
  GarciaMolinaContext,
  GarciaMolinaMessageContext,
  GarciaMolinaState,
} from '../types';
import {
  startSequentialCalls,
  callNextNode,
  acceptReplyToPendingCall,
  cancelPendingCalls,
} from './remoteCalls';
import { startGarciaMolinaElection, onElectionCallTimeout, onHigherNodeAlive } from './election';
import { startTimerForCurrentState } from './idleRoleAndTimer';

/** The paper's Check procedure: the coordinator asks every other node whether it is NORMAL. */
export function onCoordinatorCheckTimer(s: GarciaMolinaState, ctx: GarciaMolinaContext): void {
  // The timer can be fired manually on any node, but only a coordinator in the NORMAL state runs
  // the check.
  if (!ctx.given('CK1', s.s === 'NORMAL', { s: s.s })) return;
  if (!ctx.given('CK1', s.c === ctx.self, { c: s.c })) return;
  if (!ctx.given('CK1', ctx.peers.length > 0, { nodes: ctx.peers.length })) return;
  ctx.setTimer('check', ctx.params.pingEveryUs);
  // Skip this check if the previous one is still running, which can happen when many nodes are
  // down.
  if (!ctx.when('CK1', s.stage === null, { stage: s.stage })) return;
  startSequentialCalls(s, 'checking', ctx.peers, ctx);
}

export function onAreYouNormalReply(
  s: GarciaMolinaState,
  m: AreYouNormalReply,
  ctx: GarciaMolinaMessageContext,
): void {
  if (!acceptReplyToPendingCall('CK2', s, m, ctx)) return;
  if (ctx.when('CK2', m.normal, { normal: m.normal })) {
    checkNext(s, ctx);
    return;
  }
  ctx.rule('CK3');
  startGarciaMolinaElection(s, 'notNormal', ctx);
}

function checkNext(s: GarciaMolinaState, ctx: GarciaMolinaContext): void {
  if (!callNextNode(s, ctx)) cancelPendingCalls(s, ctx);
}

/** Handles a call that timed out. */
export function onCallTimeout(s: GarciaMolinaState, ctx: GarciaMolinaContext): void {
  // An unresponsive node does not trigger an election, because a crashed node announces itself when
  // it recovers.
  if (ctx.when('CK4', s.stage === 'checking', { stage: s.stage })) checkNext(s, ctx);
  else onElectionCallTimeout(s, ctx);
}

/**
 * Runs when a follower has not heard from its coordinator for a full period (the paper's Timeout
 * procedure in the NORMAL and REORGANIZATION states).
 */
export function onCoordinatorSilent(s: GarciaMolinaState, ctx: GarciaMolinaContext): void {
  // The user can fire this timer manually, even while the node is making other calls or has no
  // coordinator to call.
  const { c, stage } = s;
  const hasCoordinator = c !== null && c !== ctx.self;
  if (!ctx.given('TO1', s.s !== 'ELECTION', { s: s.s })) return;
  if (!ctx.given('TO1', hasCoordinator, { c })) return;
  if (ctx.when('TO1', stage === null, { stage }))
    startSequentialCalls(s, 'asking', [c as NodeId], ctx);
}

export function onAreYouThereReply(
  s: GarciaMolinaState,
  m: RemoteCallMessage,
  ctx: GarciaMolinaMessageContext,
): void {
  if (!acceptReplyToPendingCall('AS2', s, m, ctx)) return;
  if (ctx.when('AS2', s.stage === 'higher', { stage: s.stage })) {
    onHigherNodeAlive(s, ctx);
    return;
  }
  ctx.rule('TO2');
  cancelPendingCalls(s, ctx);
  startTimerForCurrentState(s, ctx);
}

/**
 * Runs when the coordinator does not reply to AreYouThere, or when the user fires the timeout
 * manually.
 */
export function onCoordinatorSuspected(s: GarciaMolinaState, ctx: GarciaMolinaContext): void {
  const { stage } = s;
  const isElecting = stage !== null && stage !== 'asking' && stage !== 'checking';
  if (ctx.when('TO3', !isElecting, { stage })) startGarciaMolinaElection(s, 'suspects', ctx);
}

/**
 * Runs when a halted node has waited too long for the election to finish (the paper's Timeout
 * procedure in the ELECTION state).
 */
export function onElectionTimeout(s: GarciaMolinaState, ctx: GarciaMolinaContext): void {
  const isStalled = s.s === 'ELECTION' || (s.s === 'REORGANIZATION' && s.c === ctx.self);
  if (!ctx.given('TO4', isStalled, { s: s.s, c: s.c })) return;
  if (ctx.when('TO4', s.stage === null, { stage: s.stage }))
    startGarciaMolinaElection(s, 'standstill', ctx);
}
