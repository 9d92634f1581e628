/** The state and the two phases of the election in a tree. Rule IDs refer to presentation/rules.ts. */
import type { MessagesOf, NodeEnv, NodeId } from '../../../engine/protocol';
import type { NodeContext, NodeState } from '../../../sdk/defineAlgorithm';
import type { params } from './params';

export const messages = { WAKEUP: {}, TOKEN: { id: 'int' } } as const;

export const initialState = ({ self, neighbors, rank }: NodeEnv) => ({
  role: 'asleep',
  /** The highest ID that this node has seen. */
  highest: rank(self),
  /** The neighbor to which this node sent its first token. */
  parent: null as NodeId | null,
  missingWakeups: [...neighbors],
  missingTokens: [...neighbors],
  /** Tokens wait here until the wake-up phase is over. */
  queue: [] as { from: NodeId; id: number }[],
});

export type State = NodeState<ReturnType<typeof initialState>>;
type Context = NodeContext<typeof params, 'initiate', MessagesOf<typeof messages>>;

/** Applies the rule, if any, that the number of missing tokens calls for. */
function sendTokens(state: State, ctx: Context): void {
  const { missingTokens, highest: id } = state;
  const [silent] = missingTokens;
  if (ctx.when('TE6', missingTokens.length === 1, { missingTokens }) && silent !== undefined) {
    Object.assign(state, { role: 'reported', parent: silent });
    ctx.send(silent, { type: 'TOKEN', id });
  } else if (ctx.when('TE7', missingTokens.length === 0, { missingTokens })) {
    state.leader = ctx.all.find((node) => ctx.rank(node) === id) ?? null;
    state.role = state.leader === ctx.self ? 'leader' : 'follower';
    for (const neighbor of ctx.neighbors)
      if (neighbor !== state.parent) ctx.send(neighbor, { type: 'TOKEN', id });
  }
}

export function receiveToken(state: State, from: NodeId, id: number, ctx: Context): void {
  const { missingWakeups } = state;
  if (ctx.when('TE4', missingWakeups.length > 0, { missingWakeups })) {
    state.queue.push({ from, id });
  } else if (ctx.when('TE5', state.missingTokens.includes(from))) {
    state.missingTokens = state.missingTokens.filter((neighbor) => neighbor !== from);
    state.highest = Math.max(state.highest, id);
    sendTokens(state, ctx);
  }
}

function endWakeupIfComplete(state: State, ctx: Context): void {
  if (state.missingWakeups.length > 0) return;
  sendTokens(state, ctx);
  for (const { from, id } of state.queue.splice(0)) receiveToken(state, from, id, ctx);
}

function wakeUp(state: State, role: 'candidate' | 'awake', ctx: Context): void {
  state.role = role;
  ctx.broadcast({ type: 'WAKEUP' });
}

export function initiate(state: State, ctx: Context): void {
  if (!ctx.when('TE1', state.role === 'asleep')) return;
  wakeUp(state, 'candidate', ctx);
  endWakeupIfComplete(state, ctx);
}

export function receiveWakeup(state: State, from: NodeId, ctx: Context): void {
  if (ctx.when('TE2', state.role === 'asleep')) wakeUp(state, 'awake', ctx);
  if (!ctx.when('TE3', state.missingWakeups.includes(from))) return;
  state.missingWakeups = state.missingWakeups.filter((neighbor) => neighbor !== from);
  endWakeupIfComplete(state, ctx);
}
