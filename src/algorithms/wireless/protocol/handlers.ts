/** The state and the handlers of the wireless election. Rule IDs refer to presentation/rules.ts. */
import type { MessagesOf, NodeEnv, NodeId } from '../../../engine/protocol';
import type { NodeContext, NodeState } from '../../../sdk/defineAlgorithm';
import { getCapacity } from './params';
import type { params } from './params';

export const messages = {
  ELECTION: { election: 'int' },
  /** Only the ACK to a parent names the best node of a subtree. */
  ACK: { election: 'int', best: { maybe: 'id' }, capacity: { maybe: 'int' } },
  LEADER: { leader: 'id' },
} as const;

export function initialState(env: NodeEnv) {
  const capacity = getCapacity(env.params, env.rank(env.self));
  return {
    role: 'idle',
    capacity,
    /** The ID of the source whose election this node takes part in. */
    election: null as number | null,
    parent: null as NodeId | null,
    /** The neighbors whose ACK is missing. */
    waitingFor: [] as NodeId[],
    children: [] as NodeId[],
    /** The best node that this node knows in its subtree. */
    best: env.self,
    bestCapacity: capacity,
  };
}

export type State = NodeState<ReturnType<typeof initialState>>;
type Messages = MessagesOf<typeof messages>;
type Context = NodeContext<typeof params, 'initiate', Messages>;
type MessageContext = Context & { readonly from: NodeId };

function announce(state: State, leader: NodeId, ctx: Context): void {
  state.leader = leader;
  state.role = leader === ctx.self ? 'leader' : 'follower';
  for (const child of state.children) ctx.send(child, { type: 'LEADER', leader });
}

function reportIfAllAcknowledged(state: State, election: number, ctx: Context): void {
  const { parent, waitingFor, best, bestCapacity: capacity } = state;
  const isComplete = waitingFor.length === 0;
  if (parent === null) {
    if (ctx.when('WE8', isComplete, { waitingFor })) announce(state, best, ctx);
  } else if (ctx.when('WE7', isComplete, { waitingFor })) {
    state.role = 'reported';
    ctx.send(parent, { type: 'ACK', election, best, capacity });
  }
}

/** Joins an election, and forgets everything about the previous one. A source has no parent. */
function join(state: State, election: number, parent: NodeId | null, ctx: Context): void {
  const waitingFor = ctx.neighbors.filter((neighbor) => neighbor !== parent);
  const role = parent === null ? 'candidate' : 'collecting';
  Object.assign(state, initialState(ctx), { role, election, parent, waitingFor, leader: null });
  for (const neighbor of waitingFor) ctx.send(neighbor, { type: 'ELECTION', election });
  reportIfAllAcknowledged(state, election, ctx);
}

export function initiate(state: State, ctx: Context): void {
  if (ctx.when('WE1', state.election === null)) join(state, ctx.rank(ctx.self), null, ctx);
}

export function receiveElection(state: State, election: number, ctx: MessageContext): void {
  const values = { election, current: state.election };
  if (ctx.when('WE2', state.election === null || election > state.election, values))
    return join(state, election, ctx.from, ctx);
  if (ctx.when('WE3', election !== state.election, values)) return;
  if (ctx.when('WE4', ctx.from !== state.parent)) ctx.send(ctx.from, { type: 'ACK', election });
}

export function receiveAck(state: State, ack: Messages['ACK'], ctx: MessageContext): void {
  const { election, best, capacity = 0 } = ack;
  if (ctx.when('WE5', election !== state.election, { election, current: state.election })) return;
  if (!ctx.when('WE6', state.waitingFor.includes(ctx.from))) return;
  state.waitingFor = state.waitingFor.filter((neighbor) => neighbor !== ctx.from);
  if (best !== undefined) {
    state.children.push(ctx.from);
    const lead = capacity - state.bestCapacity || ctx.rank(best) - ctx.rank(state.best);
    if (lead > 0) Object.assign(state, { best, bestCapacity: capacity });
  }
  reportIfAllAcknowledged(state, election, ctx);
}

export function receiveLeader(state: State, leader: NodeId, ctx: Context): void {
  if (ctx.when('WE9', state.leader === null)) announce(state, leader, ctx);
}
