/** The state and the rounds of FloodMax. Rule IDs refer to presentation/rules.ts. */
import type { MessagesOf, NodeEnv, NodeId } from '../../../engine/protocol';
import type { NodeContext, NodeState } from '../../../sdk/defineAlgorithm';
import type { params } from './params';

export const messages = { MAX: { id: 'int', round: 'int' } } as const;

interface ReceivedId {
  readonly from: NodeId;
  readonly round: number;
  readonly id: number;
}

export const initialState = ({ rank, self }: NodeEnv) => ({
  role: 'candidate',
  maxId: rank(self),
  /** The number of completed rounds. */
  rounds: 0,
  /** The messages of the current round, and those that came early for a later one. */
  inbox: [] as ReceivedId[],
  /** When the current round ends on this node's clock. Only OptFloodMax sets it. */
  roundEndsUs: null as number | null,
});

export type State = NodeState<ReturnType<typeof initialState>>;
type Context = NodeContext<typeof params, 'round', MessagesOf<typeof messages>>;

const getCurrentMessages = ({ inbox, rounds }: State): readonly ReceivedId[] =>
  inbox.filter(({ round }) => round === rounds + 1);

function decide(state: State, ctx: Context): void {
  const { maxId } = state;
  const isLeader = ctx.when('FM7', maxId === ctx.rank(ctx.self), { maxId, id: ctx.rank(ctx.self) });
  if (!isLeader) ctx.rule('FM8');
  state.role = isLeader ? 'leader' : 'follower';
  state.leader = ctx.all.find((node) => ctx.rank(node) === maxId) ?? null;
}

/** Starts the next round, or decides if the last round is over. */
function startRound(state: State, hasNewId: boolean, ctx: Context): void {
  const { assumedDiameter, optimized, roundUs } = ctx.params;
  const { rounds, maxId } = state;
  if (rounds >= (assumedDiameter ?? ctx.diameter)) return decide(state, ctx);
  if (ctx.when('FM2', !optimized || hasNewId))
    ctx.broadcast({ type: 'MAX', id: maxId, round: rounds + 1 });
  if (!optimized) return endRoundIfComplete(state, ctx);
  state.roundEndsUs = ctx.now + roundUs;
  ctx.setTimer('round', roundUs);
}

function endRound(state: State, ctx: Context): void {
  ctx.rule('FM6');
  const previous = state.maxId;
  state.maxId = Math.max(previous, ...getCurrentMessages(state).map(({ id }) => id));
  if (state.maxId > previous) state.role = 'relay';
  state.rounds += 1;
  state.inbox = state.inbox.filter(({ round }) => round > state.rounds);
  state.roundEndsUs = null;
  startRound(state, state.maxId > previous, ctx);
}

function endRoundIfComplete(state: State, ctx: Context): void {
  if (getCurrentMessages(state).length === ctx.neighbors.length) endRound(state, ctx);
}

export function start(state: State, ctx: Context): void {
  ctx.rule('FM1');
  startRound(state, true, ctx);
}

export function receiveId(state: State, received: ReceivedId, ctx: Context): void {
  const { from, round } = received;
  const isCopy = state.inbox.some((other) => other.from === from && other.round === round);
  if (ctx.when('FM3', isCopy || round <= state.rounds)) return;
  ctx.rule('FM4');
  state.inbox.push(received);
  if (!ctx.params.optimized) endRoundIfComplete(state, ctx);
}

/**
 * Ends the round at its deadline, even if the timer fires early. A second timer of length 0 lets the
 * messages that arrive at the same instant go first, as they all do under textbook timing.
 */
export function handleRoundTimer(state: State, ctx: Context, key: string): void {
  if (state.roundEndsUs === null) return;
  const leftUs = Math.max(0, state.roundEndsUs - ctx.now);
  if (leftUs === 0 && key === 'deadline') return endRound(state, ctx);
  ctx.rule('FM5');
  ctx.setTimer('round', leftUs, leftUs === 0 ? 'deadline' : '');
}
