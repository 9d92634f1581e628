/**
 * Handles incoming calls (the paper's procedures AreYouThere, AreYouNormal, Halt, NewCoordinator and Ready).
 * A node replies to every call immediately and in any state, so a reply in itself only proves that the node is up.
 */
import { startIdleTimer, stopCallsAndTimers } from './idle';
import type { Call, MessageContext, Messages, State } from './types';

export function onAreYouThere(_state: State, { call }: Call, ctx: MessageContext): void {
  ctx.rule('AN1');
  ctx.reply({ type: 'AreYouThereReply', call });
}

export function onAreYouNormal(state: State, { call }: Call, ctx: MessageContext): void {
  ctx.rule('AN2');
  ctx.reply({ type: 'AreYouNormalReply', call, normal: state.s === 'NORMAL' });
  // A call from the coordinator that this node is monitoring counts as a heartbeat.
  const isHeartbeat = state.s !== 'ELECTION' && state.c === ctx.from && state.stage === null;
  if (isHeartbeat) startIdleTimer(state, ctx);
}

/** Stops all activity. From now on, the node accepts only the caller as its coordinator. */
export function onHalt(state: State, { call }: Call, ctx: MessageContext): void {
  ctx.rule('HL1');
  stopCallsAndTimers(state, ctx);
  state.s = 'ELECTION';
  state.h = ctx.from;
  state.c = null;
  ctx.becomes('halted', 'halted');
  ctx.believes(null, null);
  ctx.reply({ type: 'HaltReply', call });
  startIdleTimer(state, ctx);
}

export function onNewCoordinator(state: State, { call }: Call, ctx: MessageContext): void {
  ctx.reply({ type: 'NewCoordinatorReply', call });
  const { h, s } = state;
  if (!ctx.when('NC4', h === ctx.from && s === 'ELECTION', { h, s })) {
    ctx.rule('NC5');
    return;
  }
  stopCallsAndTimers(state, ctx);
  state.c = ctx.from;
  state.s = 'REORGANIZATION';
  ctx.becomes('preparing', 'appointed');
  ctx.believes(ctx.from, ctx.rank(ctx.from));
  startIdleTimer(state, ctx);
}

export function onReady(state: State, { call, d }: Messages['Ready'], ctx: MessageContext): void {
  ctx.reply({ type: 'ReadyReply', call });
  const { c, s } = state;
  if (!ctx.when('RD3', c === ctx.from && s === 'REORGANIZATION', { c, s })) {
    ctx.rule('RD4');
    return;
  }
  stopCallsAndTimers(state, ctx);
  state.d = d;
  state.s = 'NORMAL';
  ctx.becomes('follower', 'ready');
  startIdleTimer(state, ctx);
}
