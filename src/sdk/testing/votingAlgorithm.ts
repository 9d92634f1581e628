/** A majority election with terms, as in Raft. It uses the options that the heartbeat example leaves out. */
import type { NodeId } from '../../engine/protocol';
import { defineAlgorithm } from '../defineAlgorithm';
import type { NodeContext, NodeState } from '../defineAlgorithm';

const params = { heartbeatMs: 50, timeoutMs: [150, 300] } as const;

const initialState = () => ({
  role: 'follower',
  votes: [] as NodeId[],
  stable: { term: 0, votedFor: null as NodeId | null },
});

type State = NodeState<ReturnType<typeof initialState>>;
type Context = NodeContext<typeof params, 'electionTimeout' | 'heartbeat'>;

function resetTimeout(ctx: Context): void {
  ctx.setTimer('electionTimeout', ctx.random.between(...ctx.params.timeoutUs));
}

/** Returns true if the term is new, in which case the caller must persist it. */
function observeTerm(state: State, term: number, ctx: Context): boolean {
  if (term <= state.stable.term) return false;
  if (state.role === 'leader') resetTimeout(ctx);
  Object.assign(state, { role: 'follower', leader: null, stable: { term, votedFor: null } });
  return true;
}

function sendHeartbeats(state: State, ctx: Context): void {
  if (state.role !== 'leader') return;
  ctx.broadcast({ type: 'Heartbeat', term: state.stable.term });
  ctx.setTimer('heartbeat', ctx.params.heartbeatUs);
}

function countVote(state: State, voter: NodeId, ctx: Context): void {
  if (!state.votes.includes(voter)) state.votes.push(voter);
  if (state.votes.length * 2 <= ctx.all.length) return;
  state.role = 'leader';
  state.leader = ctx.self;
  ctx.cancelTimer('electionTimeout');
  sendHeartbeats(state, ctx);
}

export const algorithm = defineAlgorithm({
  id: 'voting',
  leadershipRule: 'majority',
  params,
  initialState,
  messages: { RequestVote: { term: 'int' }, Vote: { term: 'int' }, Heartbeat: { term: 'int' } },
  heartbeats: ['Heartbeat'],
  checks: { properties: ['oneLeaderPerTerm', 'eventualLeader', 'agreement', 'stability'] },
  presentation: { messages: { Vote: { shape: 'grant', color: 'yes' } } },
  rules: {
    V1: {
      group: 'On RequestVote',
      source: 'Raft, section 5.2',
      if: 'the node has not voted in this term',
      do: 'vote for the sender',
      caption: '{{node, Node}} votes for {{from, node}}.',
    },
  },
  onStart: (_state, ctx) => resetTimeout(ctx),
  onMessage: {
    RequestVote(state, { term }, ctx) {
      observeTerm(state, term, ctx);
      if (!ctx.when('V1', term === state.stable.term && state.stable.votedFor === null)) return;
      state.stable.votedFor = ctx.from;
      ctx.persist();
      ctx.reply({ type: 'Vote', term });
      resetTimeout(ctx);
    },
    Vote(state, { term }, ctx) {
      if (state.role === 'candidate' && term === state.stable.term) countVote(state, ctx.from, ctx);
    },
    Heartbeat(state, { term }, ctx) {
      if (observeTerm(state, term, ctx)) ctx.persist();
      if (term < state.stable.term) return;
      state.role = 'follower';
      state.leader = ctx.from;
      resetTimeout(ctx);
    },
  },
  onTimer: {
    electionTimeout(state, ctx) {
      const term = state.stable.term + 1;
      Object.assign(state, {
        role: 'candidate',
        leader: null,
        votes: [],
        stable: { term, votedFor: ctx.self },
      });
      ctx.persist();
      ctx.broadcast({ type: 'RequestVote', term });
      resetTimeout(ctx);
      countVote(state, ctx.self, ctx);
    },
    heartbeat: sendHeartbeats,
  },
});
