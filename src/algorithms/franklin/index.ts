/** Franklin's election on a bidirectional ring, with numbered phases as in Fokkink's textbook. */
import { defineAlgorithm } from '../../sdk/defineAlgorithm';
import type { NodeContext, NodeState } from '../../sdk/defineAlgorithm';
import { INITIATORS, isInitiator } from '../../sdk/initiators';
import { getRingNeighbor } from '../shared/ringNeighbor';
import { roundClauses, roundTexts, rules } from './rules';

const params = { initiators: INITIATORS } as const;

/** In a larger ring, a node's label has room only for its name, so the phase goes inside the node. */
const MAX_NODES_WITH_PHASE_LABEL = 15;

/** A type alias, because messages must be assignable to JSON objects. */
type Election = { readonly id: number; readonly phase: number; readonly clockwise: boolean };

const initialState = () => ({
  role: 'passive',
  phase: 0,
  /** The messages of this phase and the next that the node has not compared yet. */
  received: [] as Election[],
});

type State = NodeState<ReturnType<typeof initialState>>;
type Context = NodeContext<
  typeof params,
  never,
  { ELECTION: Election; ELECTED: { leader: string } }
>;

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

function announce(state: State, leader: string, ctx: Context): void {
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

export const algorithm = defineAlgorithm({
  id: 'franklin',
  description:
    'In each phase, an active node stays active only if its ID is higher than those of the nearest active nodes on both sides.',
  about: {
    assumptions: [
      'The nodes form a ring with links in both directions, and have unique IDs. They need not know the size of the ring.',
      'No node crashes and no message is lost. Messages may take any time and arrive in any order.',
    ],
    differences: [
      'Books call a phase an election round. In Conclave, a round is one message delay.',
      'The formulas leave out the n ELECTED messages with which the winner announces itself. Franklin’s worst case, 2n⌊log₂ n⌋ + 3n, includes them.',
      'A restarted node begins again in phase 1. The algorithm itself does not consider restarts.',
    ],
  },
  topology: { requires: 'ring', default: { kind: 'ring' } },
  params,
  ranksNodes: true,
  recovers: false,
  forwardsDuplicates: true,
  textbookTiming: { params: {}, backgroundTimers: [] },
  initialState,
  messages: { ELECTION: { id: 'int', phase: 'int', clockwise: 'bool' }, ELECTED: { leader: 'id' } },
  electionMessages: { ELECTION: 'always', ELECTED: 'always' },
  checks: { properties: [] },
  rules,
  presentation: {
    layout: 'ring',
    ring: { bothWays: () => true },
    stopsAtEveryMessage: true,
    roles: { passive: { glyph: 'waiting' } },
    messages: {
      ELECTION: ({ id }) => ({ initial: 'E', carries: Number(id) }),
      ELECTED: ({ leader }) => ({
        initial: 'L',
        shape: 'announce',
        color: 'lead',
        carries: String(leader),
      }),
    },
    variables: ({ leader, phase, received }) => [
      { name: 'leader', value: leader, durable: false },
      { name: 'phase', value: phase, durable: false },
      { name: 'received', value: received.map(({ id }) => id), durable: false },
    ],
    keyVariables: ['phase'],
    decorations: (state, world, node) => {
      const { role, phase } = state as never as State;
      const id = world.node(node).priority;
      const isName = String(id) === node;
      if (role === 'candidate' && isName && world.ids.length > MAX_NODES_WITH_PHASE_LABEL)
        return [{ kind: 'token', value: `ph${phase}`, label: 'legend.phase', overIcon: true }];
      return [
        { kind: 'token', value: id, label: 'legend.id', isName },
        ...(role === 'candidate' ? [{ kind: 'count', word: 'phase', value: phase } as const] : []),
      ];
    },
    roundClauses,
    texts: {
      ...roundTexts,
      phase: 'phase',
      'column.phase': 'Phase',
      'legend.phase': 'phase of an active node',
      'legend.id': 'node ID',
      'mark.ringStep': 'link, used in both directions',
      'role.candidate': 'active',
      'word.ELECTION': 'ID',
      'word.ELECTED': 'Leader is',
      'elected.default': 'it was the last active node',
      toWin: 'An active node wins when it receives its own ID from both sides.',
    },
  },

  onStart(state, ctx) {
    if (ctx.when('FR1', isInitiator(ctx))) startPhase(state, ctx);
    else ctx.rule('FR2');
  },

  onMessage: {
    ELECTION(state, { id, phase, clockwise }, ctx) {
      const isActive = state.role === 'candidate';
      if (ctx.when('FR3', !isActive && state.role !== 'leader'))
        sendElection({ id, phase, clockwise }, ctx);
      else if (ctx.when('FR4', isActive)) {
        state.received.push({ id, phase, clockwise });
        compareWithNeighbors(state, ctx);
      }
    },
    ELECTED(state, { leader }, ctx) {
      if (ctx.when('FR9', leader !== ctx.self)) announce(state, leader, ctx);
      else ctx.rule('FR10');
    },
  },
});
