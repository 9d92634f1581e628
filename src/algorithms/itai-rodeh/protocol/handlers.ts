/** The state and the handlers of the Itai-Rodeh election. Rule IDs refer to presentation/rules.ts. */
import type { MessagesOf, NodeId } from '../../../engine/protocol';
import type { NodeContext, NodeState } from '../../../sdk/defineAlgorithm';
import { getRingNeighbor } from '../../shared/ringNeighbor';
import type { params } from './params';

export const messages = {
  /** `dirty` is set once the message has passed another active node with the same phase and number. */
  ELECTION: { phase: 'int', number: 'int', hops: 'int', dirty: 'bool' },
  ELECTED: { label: 'id' },
} as const;

type Messages = MessagesOf<typeof messages>;
type Election = Messages['ELECTION'];

export const initialState = () => ({ role: 'candidate', phase: 0, number: 0 });

export type State = NodeState<ReturnType<typeof initialState>>;
type Context = NodeContext<typeof params, never, Messages>;

const getRingSize = (ctx: Context): number => ctx.params.ringSize ?? ctx.all.length;

function sendOn(message: Parameters<Context['send']>[1], ctx: Context): void {
  ctx.send(getRingNeighbor(ctx.all, ctx.self, 'right'), message);
}

function forward({ phase, number, hops, dirty }: Election, ctx: Context): void {
  sendOn({ type: 'ELECTION', phase, number, hops: hops + 1, dirty }, ctx);
}

function startPhase(state: State, ctx: Context): void {
  const { draws, maxNumber } = ctx.params;
  state.number = draws[state.phase] ?? ctx.random.between(1, maxNumber ?? getRingSize(ctx));
  state.phase += 1;
  forward({ phase: state.phase, number: state.number, hops: 0, dirty: false }, ctx);
}

function announce(state: State, role: string, label: NodeId, ctx: Context): void {
  state.role = role;
  state.leader = label;
  sendOn({ type: 'ELECTED', label }, ctx);
}

function compare(state: State, message: Election, ctx: Context): void {
  const { phase, number, hops, dirty } = message;
  const order = phase - state.phase || number - state.number;
  const pairs = { phase, number, ownPhase: state.phase, ownNumber: state.number };
  const n = getRingSize(ctx);
  if (ctx.when('IR4', order > 0, pairs)) {
    state.role = 'passive';
    forward(message, ctx);
  } else if (ctx.when('IR5', order < 0, pairs)) {
    return;
  } else if (ctx.when('IR6', hops < n, { hops, n })) {
    forward({ ...message, dirty: true }, ctx);
  } else if (ctx.when('IR7', dirty)) {
    startPhase(state, ctx);
  } else {
    ctx.rule('IR8');
    announce(state, 'leader', ctx.self, ctx);
  }
}

export function start(state: State, ctx: Context): void {
  ctx.rule('IR1');
  startPhase(state, ctx);
}

export function receiveElection(state: State, message: Election, ctx: Context): void {
  const isPassive = state.role === 'passive' || state.role === 'follower';
  const [hops, n] = [message.hops, getRingSize(ctx)];
  if (ctx.given('IR2', isPassive) && ctx.when('IR2', hops < n, { hops, n })) forward(message, ctx);
  else if (ctx.when('IR3', state.role !== 'candidate')) return;
  else compare(state, message, ctx);
}

export function receiveElected(state: State, { label }: Messages['ELECTED'], ctx: Context): void {
  if (ctx.when('IR9', state.role !== 'leader' && state.role !== 'follower'))
    announce(state, 'follower', label, ctx);
  else ctx.rule('IR10');
}
