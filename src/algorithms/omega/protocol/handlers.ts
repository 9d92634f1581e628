/** The state and the handlers of Ω. Rule IDs refer to presentation/rules.ts. */
import type {
  FailureDetection,
  LayerState,
  MessagesOf,
  NodeEnv,
  NodeId,
  Step,
} from '../../../engine/protocol';
import { formatNameList } from '../../../lib/formatNameList';
import type { NodeContext, NodeState } from '../../../sdk/defineAlgorithm';
import type { Params, params } from './params';

export const messages = { REQUEST: {}, REPLY: {} } as const;

/** Heartbeats are the cost of an election only while the nodes disagree, or in an exercise. */
export function isElectionMessage(_: unknown, { world, params: given }: Step): boolean {
  if ((given as Params).stopAfter !== null || world.leaderships.length !== 1) return true;
  const leader = world.leaderships[0]?.node;
  return world.candidates.some((id) => {
    const { up, belief } = world.node(id);
    return up && belief.leader !== leader;
  });
}

export const initialState = ({ peers, params: { timeoutUs } }: NodeEnv<Params>) => ({
  /** The nodes that have replied in the current period. */
  alive: peers,
  suspected: [] as readonly NodeId[],
  timeoutUs,
  /** The number of periods in which this node has sent requests. */
  periods: 0,
});

export type State = NodeState<ReturnType<typeof initialState>>;
type Context = NodeContext<typeof params, 'timeout', MessagesOf<typeof messages>>;
type MessageContext = Context & { readonly from: NodeId; reply(message: { type: 'REPLY' }): void };

function findHighestUnsuspected({ suspected }: State, ctx: Context): NodeId {
  return ctx.all
    .filter((node) => !suspected.includes(node))
    .reduce((best, node) => (ctx.rank(node) > ctx.rank(best) ? node : best));
}

function reviseSuspicions(state: State, ctx: Context): void {
  const restored = state.suspected.filter((node) => state.alive.includes(node));
  const silent = ctx.peers.filter((node) => !state.alive.includes(node));
  const added = silent.filter((node) => !state.suspected.includes(node));
  if (
    ctx.given('OM2', ctx.params.growTimeout) &&
    ctx.when('OM2', restored.length > 0, { nodes: formatNameList(restored) || 'none' })
  ) {
    state.timeoutUs += ctx.params.deltaUs;
  }
  state.suspected = silent;
  ctx.when('OM3', added.length > 0, { nodes: formatNameList(added) || 'none' });
  ctx.when('OM4', restored.length > 0, { nodes: formatNameList(restored) || 'none' });
}

export function start(state: State, ctx: Context): void {
  state.leader = findHighestUnsuspected(state, ctx);
  ctx.rule('OM1', { leader: state.leader });
  ctx.setTimer('timeout', state.timeoutUs);
}

export function receiveRequest(_state: State, _message: object, ctx: MessageContext): void {
  ctx.rule('OM7');
  ctx.reply({ type: 'REPLY' });
}

export function receiveReply(state: State, _message: object, ctx: MessageContext): void {
  ctx.rule('OM8');
  if (!state.alive.includes(ctx.from)) state.alive = [...state.alive, ctx.from];
}

export function handleTimeout(state: State, ctx: Context): void {
  reviseSuspicions(state, ctx);
  const highest = findHighestUnsuspected(state, ctx);
  if (ctx.when('OM5', highest !== state.leader, { highest, leader: state.leader }))
    state.leader = highest;
  if (state.periods >= (ctx.params.stopAfter ?? Infinity)) return;
  ctx.rule('OM6');
  state.periods += 1;
  state.alive = [];
  ctx.broadcast({ type: 'REQUEST' });
  ctx.setTimer('timeout', state.timeoutUs);
}

/** The `detect` command starts the periods again. The replies of the last one still stand. */
export const detection: FailureDetection<State & LayerState> = {
  isOff: ({ stopAfter }: Params) => stopAfter !== null,
  getParams: () => ({ stopAfter: null }),
  timers: { timeout: (state, ctx) => ctx.setTimer('timeout', state.timeoutUs) },
};
