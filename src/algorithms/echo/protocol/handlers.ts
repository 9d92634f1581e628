/** The state and the waves of the echo algorithm with extinction. Rule IDs refer to presentation/rules.ts. */
import type { MessagesOf, NodeId } from '../../../engine/protocol';
import type { NodeContext, NodeState } from '../../../sdk/defineAlgorithm';
import type { params } from './params';

export const messages = {
  WAVE: { wave: 'int' },
  ECHO: { wave: 'int' },
  LEADER: { leader: 'id' },
} as const;

export const initialState = () => ({
  role: 'idle',
  /** The ID of the initiator whose wave this node takes part in. */
  wave: null as number | null,
  parent: null as NodeId | null,
  /** The neighbors, other than the parent, from which no message of this wave has arrived yet. */
  waitingFor: [] as NodeId[],
  children: [] as NodeId[],
});

export type State = NodeState<ReturnType<typeof initialState>>;
type Context = NodeContext<typeof params, 'initiate', MessagesOf<typeof messages>>;
type MessageContext = Context & { readonly from: NodeId };

function announce(state: State, leader: NodeId, ctx: Context): void {
  state.leader = leader;
  state.role = leader === ctx.self ? 'leader' : 'follower';
  for (const child of state.children) ctx.send(child, { type: 'LEADER', leader });
}

function finishIfAllAnswered(state: State, wave: number, ctx: Context): void {
  const { parent, waitingFor } = state;
  const isComplete = waitingFor.length === 0;
  if (parent === null) {
    if (ctx.when('EE6', isComplete, { waitingFor })) announce(state, ctx.self, ctx);
  } else if (ctx.when('EE5', isComplete, { waitingFor })) {
    ctx.send(parent, { type: 'ECHO', wave });
  }
}

/** Joins a wave, and forgets everything about the previous one. An initiator has no parent. */
function joinWave(state: State, wave: number, parent: NodeId | null, ctx: Context): void {
  const waitingFor = ctx.neighbors.filter((neighbor) => neighbor !== parent);
  const role = parent === null ? 'candidate' : 'relay';
  Object.assign(state, { role, wave, parent, waitingFor, children: [], leader: null });
  for (const neighbor of waitingFor) ctx.send(neighbor, { type: 'WAVE', wave });
  finishIfAllAnswered(state, wave, ctx);
}

export function initiate(state: State, ctx: Context): void {
  if (ctx.when('EE1', state.wave === null)) joinWave(state, ctx.rank(ctx.self), null, ctx);
}

export function receiveWaveMessage(
  state: State,
  type: 'WAVE' | 'ECHO',
  wave: number,
  ctx: MessageContext,
): void {
  const values = { wave, current: state.wave };
  if (ctx.when('EE2', state.wave === null || wave > state.wave, values))
    return joinWave(state, wave, ctx.from, ctx);
  if (ctx.when('EE3', wave !== state.wave, values)) return;
  if (!ctx.when('EE4', state.waitingFor.includes(ctx.from))) return;
  state.waitingFor = state.waitingFor.filter((neighbor) => neighbor !== ctx.from);
  if (type === 'ECHO') state.children.push(ctx.from);
  finishIfAllAnswered(state, wave, ctx);
}

export function receiveLeader(state: State, leader: NodeId, ctx: Context): void {
  if (ctx.when('EE7', state.leader === null)) announce(state, leader, ctx);
}
