/** Arbiter election: a server names the first candidate that polls it, until that one falls silent. */
import type { NodeEnv, NodeId } from '../../engine/protocol';
import { defineAlgorithm } from '../../sdk/defineAlgorithm';
import { defineLayer } from '../../sdk/defineLayer';
import type { ResolvedParams } from '../../sdk/params';

const params = {
  pollMs: { default: 100, help: 'How often a candidate polls the arbiter.' },
  timeoutMs: { default: 350, help: 'How long the arbiter waits for the leader’s next poll.' },
} as const;
type Env = NodeEnv<ResolvedParams<typeof params>>;

const REQUESTS = { Poll: {} } as const;
const REPLIES = { Leader: { leader: 'id' } } as const;

const candidate = defineLayer({
  messages: REPLIES,
  sends: REQUESTS,
  initialState: (_env: Env) => ({ leader: null as NodeId | null }),
  onStart: (_state, ctx) => ctx.setTimer('poll', 0),
  onMessage: {
    Leader(state, { leader }) {
      state.leader = leader;
    },
  },
  onTimer: {
    poll(_state, ctx) {
      ctx.send('s1', { type: 'Poll' });
      ctx.setTimer('poll', ctx.params.pollUs);
    },
  },
});

const arbiter = defineLayer({
  messages: REQUESTS,
  sends: REPLIES,
  initialState: (_env: Env) => ({ role: 'arbiter', chosen: null as NodeId | null }),
  onMessage: {
    Poll(state, _message, ctx) {
      state.chosen ??= ctx.from;
      if (state.chosen === ctx.from) ctx.setTimer('silence', ctx.params.timeoutUs);
      ctx.reply({ type: 'Leader', leader: state.chosen });
    },
  },
  onTimer: {
    silence(state) {
      state.chosen = null;
    },
  },
});

export const algorithm = defineAlgorithm({
  id: 'arbiter',
  description: 'A server names the first candidate that polls it, until that one falls silent.',
  params,
  nodeKinds: {
    candidate: { layers: { candidate } },
    server: { layers: { arbiter }, nodes: () => ['s1'] },
  },
  heartbeats: ['Poll', 'Leader'],
  presentation: {
    roles: { arbiter: {} },
    kinds: { server: { label: 'arbiter', glyph: 'store', place: 'service' } },
    messages: { Leader: ({ leader }) => ({ shape: 'answer', carries: String(leader) }) },
  },
});
