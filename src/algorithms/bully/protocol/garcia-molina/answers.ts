/**
 * Handlers for incoming calls (Garcia-Molina 1982, procedures AreYouThere, AreYouNormal, Halt,
 * NewCoordinator and Ready). A node replies to every call immediately and in any state, so a reply
 * in itself only proves that the node is up.
 */
import type { Call, OriginalMessageContext, OriginalState, ReadyCall } from '../types';
import { stopAll } from './election';
import { watch } from './resting';

export function onAreYouThere(_s: OriginalState, m: Call, ctx: OriginalMessageContext): void {
  ctx.rule('AN1');
  ctx.reply({ type: 'AreYouThereReply', call: m.call });
}

export function onAreYouNormal(s: OriginalState, m: Call, ctx: OriginalMessageContext): void {
  ctx.rule('AN2');
  ctx.reply({ type: 'AreYouNormalReply', call: m.call, normal: s.s === 'NORMAL' });
  if (isHeard(s, ctx)) watch(s, ctx);
}

/**
 * True if the call comes from the coordinator that this node is monitoring, and so counts as a
 * heartbeat.
 */
function isHeard(s: OriginalState, ctx: OriginalMessageContext): boolean {
  return s.s !== 'ELECTION' && s.c === ctx.from && s.stage === null;
}

/** Stops all activity. From now on, the node accepts only the caller as its coordinator. */
export function onHalt(s: OriginalState, m: Call, ctx: OriginalMessageContext): void {
  ctx.rule('HL1');
  stopAll(s, ctx);
  s.s = 'ELECTION';
  s.h = ctx.from;
  s.c = null;
  ctx.becomes('halted', 'halted');
  ctx.believes(null, null);
  ctx.reply({ type: 'HaltReply', call: m.call });
  watch(s, ctx);
}

export function onNewCoordinator(s: OriginalState, m: Call, ctx: OriginalMessageContext): void {
  ctx.reply({ type: 'NewCoordinatorReply', call: m.call });
  if (!ctx.when('NC4', s.h === ctx.from && s.s === 'ELECTION', { h: s.h, s: s.s })) {
    ctx.rule('NC5');
    return;
  }
  stopAll(s, ctx);
  s.c = ctx.from;
  s.s = 'REORGANIZATION';
  ctx.becomes('preparing', 'appointed');
  ctx.believes(ctx.from, ctx.rank(ctx.from));
  watch(s, ctx);
}

export function onReady(s: OriginalState, m: ReadyCall, ctx: OriginalMessageContext): void {
  ctx.reply({ type: 'ReadyReply', call: m.call });
  if (!ctx.when('RD3', s.c === ctx.from && s.s === 'REORGANIZATION', { c: s.c, s: s.s })) {
    ctx.rule('RD4');
    return;
  }
  stopAll(s, ctx);
  s.d = m.d;
  s.s = 'NORMAL';
  ctx.becomes('follower', 'ready');
  watch(s, ctx);
}
