/** How a node watches its successor. The variants differ in what it does to take over. */
import type {
  Context,
  MessageContext,
  MessagesOf,
  NodeEnv,
  NodeId,
} from '../../../engine/protocol';
import type { watchMessages } from './messages';
import { getPeriodicWaitUs } from './params';
import type { Params, WatchState } from './types';

export type WatchTimer = 'reply' | 'overdue' | 'check';
type Messages = MessagesOf<typeof watchMessages>;
type Ctx = Context<Messages, WatchTimer, Params>;
type MessageCtx = MessageContext<Messages, WatchTimer, Params>;

/** A reply is shown as overdue after this share of the timeout. No decision depends on it. */
const OVERDUE_SHARE = 1 / 4;

export const INITIAL_WATCH = {
  role: 'follower',
  leader: null,
  watches: null,
  reply: 'none',
} as const;

export const isHigher = (node: NodeId, env: NodeEnv): boolean =>
  env.rank(node) > env.rank(env.self);

/** Lists the nodes above `node`, lowest first. */
const listAbove = (node: NodeId, { all, rank }: NodeEnv): readonly NodeId[] =>
  all.filter((id) => rank(id) > rank(node)).sort((a, b) => rank(a) - rank(b));

const isSkipped = ({ watches }: WatchState, node: NodeId, env: NodeEnv): boolean =>
  isHigher(node, env) && (watches === null || env.rank(node) < env.rank(watches));

export function setRole(state: WatchState, role: WatchState['role'], why: string, ctx: Ctx): void {
  if (state.role !== role) ctx.becomes(role, why);
  state.role = role;
}

function watch(state: WatchState, node: NodeId | null, ctx: Ctx): void {
  state.watches = node;
  if (state.reply === 'none') return;
  state.reply = 'none';
  ctx.cancelTimer('reply');
  ctx.cancelTimer('overdue');
}

function checkSuccessor(state: WatchState, first: boolean, ctx: Ctx): void {
  if (state.watches === null) return;
  ctx.send(state.watches, { type: 'PING', first, leads: state.role === 'leader' });
  if (state.reply !== 'none') return;
  state.reply = 'awaited';
  const waitUs = first ? ctx.params.replyWaitUs : getPeriodicWaitUs(ctx.params);
  ctx.setTimer('overdue', Math.floor(waitUs * OVERDUE_SHARE));
  ctx.setTimer('reply', waitUs);
}

export function watchNextHigher(state: WatchState, checksAtOnce: boolean, ctx: Ctx): void {
  state.watches = listAbove(ctx.self, ctx)[0] ?? null;
  if (checksAtOnce) checkSuccessor(state, true, ctx);
  if (state.watches !== null) ctx.setTimer('check', ctx.params.checkEveryUs);
}

/** Returns true if the node must take over. */
export function startWatching(state: WatchState, ctx: Ctx): boolean {
  ctx.becomes('follower', 'started');
  watchNextHigher(state, true, ctx);
  if (ctx.when('ST1', state.watches === null, { next: state.watches })) return true;
  ctx.rule('ST2');
  return false;
}

export function checkAgain(state: WatchState, ctx: Ctx): void {
  const above = listAbove(ctx.self, ctx);
  if (above.length === 0) return;
  ctx.setTimer('check', ctx.params.checkEveryUs);
  if (ctx.when('CK1', state.watches !== null, { target: state.watches }))
    checkSuccessor(state, false, ctx);
  const skipped = above.filter((node) => isSkipped(state, node, ctx));
  if (!ctx.when('CK2', skipped.length > 0, { skipped })) return;
  for (const node of skipped)
    ctx.send(node, { type: 'PING', first: false, leads: state.role === 'leader' });
}

export function answerCheck(
  { leader }: WatchState,
  { first }: Messages['PING'],
  ctx: MessageCtx,
): void {
  ctx.rule('CK3');
  ctx.reply({ type: 'ALIVE', first, leader });
}

export function markOverdue(state: WatchState, ctx: Ctx): void {
  if (ctx.when('CK4', state.reply === 'awaited', { target: state.watches }))
    state.reply = 'overdue';
}

/** Notes that the sender is alive. Returns true if the node had skipped it. */
export function noteAlive(state: WatchState, ctx: MessageCtx): boolean {
  const values = { j: ctx.from, successor: state.watches };
  const isSuccessor = ctx.when('AL1', ctx.from === state.watches, values);
  const isBack = !isSuccessor && ctx.when('AL2', isSkipped(state, ctx.from, ctx), values);
  if (isSuccessor || isBack) watch(state, ctx.from, ctx);
  return isBack;
}

/** Gives up on the successor. Returns the reason for taking over, or null if the node does not. */
export function skipSuccessor(state: WatchState, ctx: Ctx): 'leaderSilent' | 'noneLeft' | null {
  const { watches: successor, leader } = state;
  if (successor === null) return null;
  watch(state, null, ctx);
  if (ctx.when('TO1', successor === leader, { successor, leader })) return 'leaderSilent';
  const next = listAbove(successor, ctx)[0] ?? null;
  if (ctx.when('TO2', next === null, { next })) return 'noneLeft';
  ctx.rule('TO3');
  watch(state, next, ctx);
  checkSuccessor(state, true, ctx);
  return null;
}
