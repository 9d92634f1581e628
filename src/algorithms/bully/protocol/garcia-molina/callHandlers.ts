/**
 * Handlers for incoming calls (Garcia-Molina 1982, procedures AreYouThere, AreYouNormal, Halt,
 * NewCoordinator and Ready). A node replies to every call immediately and in any state, so a reply
 * in itself only proves that the node is up.
 */
import type {
  RemoteCallMessage,
  GarciaMolinaMessageContext,
  GarciaMolinaState,
  ReadyCallMessage,
} from '../types';
import { stopCallsAndTimers } from './election';
import { startTimerForCurrentState } from './idleRoleAndTimer';

export function onAreYouThere(
  _s: GarciaMolinaState,
  m: RemoteCallMessage,
  ctx: GarciaMolinaMessageContext,
): void {
  ctx.rule('AN1');
  ctx.reply({ type: 'AreYouThereReply', call: m.call });
}

export function onAreYouNormal(
  s: GarciaMolinaState,
  m: RemoteCallMessage,
  ctx: GarciaMolinaMessageContext,
): void {
  ctx.rule('AN2');
  ctx.reply({ type: 'AreYouNormalReply', call: m.call, normal: s.s === 'NORMAL' });
  if (isCallFromCoordinator(s, ctx)) startTimerForCurrentState(s, ctx);
}

/**
 * True if the call comes from the coordinator that this node is monitoring, and so counts as a
 * heartbeat.
 */
function isCallFromCoordinator(s: GarciaMolinaState, ctx: GarciaMolinaMessageContext): boolean {
  return s.s !== 'ELECTION' && s.c === ctx.from && s.stage === null;
}

/** Stops all activity. From now on, the node accepts only the caller as its coordinator. */
export function onHaltCall(
  s: GarciaMolinaState,
  m: RemoteCallMessage,
  ctx: GarciaMolinaMessageContext,
): void {
  ctx.rule('HL1');
  stopCallsAndTimers(s, ctx);
  s.s = 'ELECTION';
  s.h = ctx.from;
  s.c = null;
  ctx.becomes('halted', 'halted');
  ctx.believes(null, null);
  ctx.reply({ type: 'HaltReply', call: m.call });
  startTimerForCurrentState(s, ctx);
}

export function onNewCoordinator(
  s: GarciaMolinaState,
  m: RemoteCallMessage,
  ctx: GarciaMolinaMessageContext,
): void {
  ctx.reply({ type: 'NewCoordinatorReply', call: m.call });
  if (!ctx.when('NC4', s.h === ctx.from && s.s === 'ELECTION', { h: s.h, s: s.s })) {
    ctx.rule('NC5');
    return;
  }
  stopCallsAndTimers(s, ctx);
  s.c = ctx.from;
  s.s = 'REORGANIZATION';
  ctx.becomes('preparing', 'appointed');
  ctx.believes(ctx.from, ctx.rank(ctx.from));
  startTimerForCurrentState(s, ctx);
}

export function onReadyCall(
  s: GarciaMolinaState,
  m: ReadyCallMessage,
  ctx: GarciaMolinaMessageContext,
): void {
  ctx.reply({ type: 'ReadyReply', call: m.call });
  if (!ctx.when('RD3', s.c === ctx.from && s.s === 'REORGANIZATION', { c: s.c, s: s.s })) {
    ctx.rule('RD4');
    return;
  }
  stopCallsAndTimers(s, ctx);
  s.d = m.d;
  s.s = 'NORMAL';
  ctx.becomes('follower', 'ready');
  startTimerForCurrentState(s, ctx);
}
