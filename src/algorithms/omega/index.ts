/**
 * The eventual leader detector Ω: Algorithm 2.8 (Monarchical Eventual Leader Detection) on top of
 * Algorithm 2.7 (Increasing Timeout) in Cachin, Guerraoui and Rodrigues.
 */
import type { NodeId, Step } from '../../engine/protocol';
import { formatNameList } from '../../lib/formatNameList';
import { defineAlgorithm } from '../../sdk/defineAlgorithm';
import type { NodeContext, NodeState } from '../../sdk/defineAlgorithm';
import { roundClauses, roundTexts, rules } from './rules';

const params = {
  timeoutMs: {
    default: 200,
    min: 0.001,
    label: 'Initial timeout',
    help: 'How long a node first waits for replies. This is also its heartbeat period.',
  },
  deltaMs: {
    default: 200,
    trial: 40,
    min: 0.001,
    label: 'Timeout increment (Δ)',
    help: 'How much a false suspicion adds to the timeout. In the book, it equals the initial timeout.',
  },
  growTimeout: {
    default: true,
    reproducesDefect: true,
    label: 'Increase the timeout',
    help: 'Without this, a slow network can cause false suspicions forever.',
  },
  stopAfter: {
    default: null,
    min: 1,
    typical: 3,
    reproducesDefect: true,
    advanced: true,
    label: 'Stop after this many heartbeat periods',
    help: 'Ends the run, so that an exercise has a final answer. A real detector never stops.',
  },
} as const;

interface Variables {
  /** The nodes that have replied in the current period. */
  alive: readonly NodeId[];
  suspected: readonly NodeId[];
  timeoutUs: number;
  /** The number of periods in which this node has sent requests. */
  periods: number;
}

type State = NodeState<Variables>;
type Context = NodeContext<typeof params, 'timeout'>;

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

/** Heartbeats are the cost of an election only while the nodes disagree, or in an exercise. */
function isElectionMessage(_: unknown, { world, params: given }: Step): boolean {
  if ((given as Context['params']).stopAfter !== null || world.leaderships.length !== 1)
    return true;
  const leader = world.leaderships[0]?.node;
  return world.candidates.some((id) => {
    const { up, belief } = world.node(id);
    return up && belief.leader !== leader;
  });
}

export const algorithm = defineAlgorithm({
  id: 'omega',
  description:
    'Each node trusts the highest ID that it does not suspect, and waits longer after every false suspicion.',
  about: {
    assumptions: [
      'Partial synchrony: from some unknown time on, message delays have a bound, which the nodes do not know.',
      'Messages between live nodes are not lost. Every node knows the IDs of all the others.',
      'Ω promises only that all live nodes eventually trust the same live node. Until then, there can be several leaders.',
    ],
    differences: [
      'A node sends no heartbeats to itself and never suspects itself.',
      'In the book, crashed nodes never return. Here a restarted node begins again with the initial timeout.',
    ],
  },
  params,
  ranksNodes: true,
  textbookTiming: { params: { timeoutMs: 3, deltaMs: 3, stopAfter: 1 }, backgroundTimers: [] },
  initialState: ({ peers, params: { timeoutUs } }) => ({
    alive: peers,
    suspected: [] as readonly NodeId[],
    timeoutUs,
    periods: 0,
  }),
  copyState: (state) => ({ ...state }),
  messages: { REQUEST: {}, REPLY: {} },
  heartbeats: ['REQUEST', 'REPLY'],
  electionMessages: { REQUEST: isElectionMessage, REPLY: isElectionMessage },
  checks: { properties: [] },
  rules,
  presentation: {
    messages: { REQUEST: { initial: '?' }, REPLY: { initial: '!' } },
    electedBy: () => 'elected.default',
    explainsLeaderChanges: true,
    roundClauses,
    variables: ({ leader, suspected, alive, timeoutUs }) => [
      { name: 'leader', value: leader, durable: false },
      { name: 'suspected', value: suspected, durable: false },
      { name: 'alive', value: alive, durable: false },
      { name: 'timeoutMs', value: timeoutUs / 1000, durable: false },
    ],
    keyVariables: ['suspected', 'timeoutMs'],
    decorations: (state) => {
      const { leader, timeoutUs } = state as never as State;
      return [
        // With the unit, the text would not fit beside a node.
        { kind: 'count', word: 'chip.timeout', value: timeoutUs / 1000 },
        ...(leader === null ? [] : [{ kind: 'tie', to: leader, label: 'legend.trusts' } as const]),
      ];
    },
    texts: {
      ...roundTexts,
      'chip.timeout': 'timeout',
      'legend.trusts': 'line to the trusted node',
      'word.REQUEST': 'Alive?',
      'word.REPLY': 'Alive',
      'column.suspected': 'Suspects',
      'column.timeoutMs': 'Timeout',
      'elected.default': 'it knows of no live node with a higher ID',
      'why.timeout': 'it no longer suspects a node with a higher ID',
      toWin: 'A node trusts itself once it suspects every node with a higher ID.',
    },
  },

  onStart(state, ctx) {
    state.leader = findHighestUnsuspected(state, ctx);
    ctx.rule('OM1', { leader: state.leader });
    ctx.setTimer('timeout', state.timeoutUs);
  },

  onMessage: {
    REQUEST(_state, _message, ctx) {
      ctx.rule('OM7');
      ctx.reply({ type: 'REPLY' });
    },
    REPLY(state, _message, ctx) {
      ctx.rule('OM8');
      if (!state.alive.includes(ctx.from)) state.alive = [...state.alive, ctx.from];
    },
  },

  onTimer: {
    timeout(state, ctx) {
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
    },
  },
});
