/** The state and the handlers of Franklin's algorithm. Rule IDs refer to presentation/rules.ts. */
import type { MessagesOf, NodeId } from '../../../engine/protocol';
import type { NodeContext, NodeState } from '../../../sdk/defineAlgorithm';
import { isInitiator } from '../../../sdk/initiators';
import { getRingNeighbor } from '../../shared/ringNeighbor';
import type { params } from './params';

export const messages = {
  ELECTION: { id: 'int', phase: 'int', clockwise: 'bool' },
  ELECTED: { leader: 'id' },
} as const;

type Messages = MessagesOf<typeof messages>;
type Election = Messages['ELECTION'];

export const initialState = () => ({
  role: 'passive',
  phase: 0,
  /** The messages of this phase and the next that the node has not compared yet. */
  received: [] as Election[],
});

export type State = NodeState<ReturnType<typeof initialState>>;
type Context = NodeContext<typeof params, never, Messages>;

function sendElection({ id, phase, clockwise }: Election, ctx: Context): void {
  const to = getRingNeighbor(ctx.all, ctx.self, clockwise ? 'right' : 'left');
  ctx.send(to, { type: 'ELECTION', id, phase, clockwise });
}

function startPhase(state: State, ctx: Context): void {
  state.role = 'candidate';
  state.phase += 1;
  for (const clockwise of [true, false])
    sendElection({ id: ctx.rank(ctx.self), phase: state.phase, clockwise }, ctx);
}

function announce(state: State, leader: NodeId, ctx: Context): void {
  state.leader = leader;
  state.role = leader === ctx.self ? 'leader' : 'follower';
  ctx.send(getRingNeighbor(ctx.all, ctx.self, 'right'), { type: 'ELECTED', leader });
}

/** Ends the phase if an ID has arrived from each side. */
function compareWithNeighbors(state: State, ctx: Context): void {
  const { phase, received } = state;
  const [left, right] = [true, false].map(
    (clockwise) => received.find((one) => one.phase === phase && one.clockwise === clockwise)?.id,
  );
  if (left === undefined || right === undefined) return;
  state.received = received.filter((one) => one.phase > phase);
  const own = ctx.rank(ctx.self);
  const highest = Math.max(left, right);
  ctx.rule('FR5', { left, right, phase });
  if (ctx.when('FR6', highest < own, { highest, own })) {
    startPhase(state, ctx);
    // Both IDs of the new phase may have overtaken those of the old one.
    compareWithNeighbors(state, ctx);
  } else if (ctx.when('FR7', highest > own, { highest, own })) {
    state.role = 'passive';
    for (const early of state.received.splice(0)) sendElection(early, ctx);
  } else if (ctx.when('FR8', highest === own, { highest, own })) {
    announce(state, ctx.self, ctx);
  }
}

export function start(state: State, ctx: Context): void {
  if (ctx.when('FR1', isInitiator(ctx))) startPhase(state, ctx);
  else ctx.rule('FR2');
}

export function receiveElection(
  state: State,
  { id, phase, clockwise }: Election,
  ctx: Context,
): void {
  const isActive = state.role === 'candidate';
  if (ctx.when('FR3', !isActive && state.role !== 'leader'))
    sendElection({ id, phase, clockwise }, ctx);
  else if (ctx.when('FR4', isActive)) {
    state.received.push({ id, phase, clockwise });
    compareWithNeighbors(state, ctx);
  }
}

export function receiveElected(state: State, { leader }: Messages['ELECTED'], ctx: Context): void {
  if (ctx.when('FR9', leader !== ctx.self)) announce(state, leader, ctx);
  else ctx.rule('FR10');
}
