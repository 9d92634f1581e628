/** Heartbeat election: the live node with the highest ID becomes the leader. */
import { defineAlgorithm } from '../../sdk/defineAlgorithm';

export const algorithm = defineAlgorithm({
  id: 'heartbeat',
  description: 'A node becomes the leader when it stops receiving heartbeats from higher IDs.',
  params: {
    heartbeatMs: { default: 100, help: 'How often the leader sends a heartbeat.' },
    timeoutMs: { default: 350, help: 'How long a follower waits for the next heartbeat.' },
  },
  heartbeats: ['Heartbeat'],
  checks: {
    properties: ['highestIdWins', 'eventualLeader', 'agreement', 'stability'],
    // The algorithm assumes that a heartbeat arrives well before the timeout.
    maxDelayUs: ({ heartbeatUs, timeoutUs }) => (timeoutUs - heartbeatUs) / 2,
  },

  onStart(_state, ctx) {
    ctx.setTimer('leaderTimeout', ctx.params.timeoutUs);
  },

  onMessage: {
    Heartbeat(state, _message, ctx) {
      // Ignore a sender that ranks below the current leader or, if there is none, below this node.
      if (ctx.rank(ctx.from) < ctx.rank(state.leader ?? ctx.self)) return;
      state.leader = ctx.from;
      ctx.cancelTimer('heartbeat');
      ctx.setTimer('leaderTimeout', ctx.params.timeoutUs);
    },
  },

  onTimer: {
    leaderTimeout(state, ctx) {
      state.leader = ctx.self;
      ctx.broadcast({ type: 'Heartbeat' });
      ctx.setTimer('heartbeat', ctx.params.heartbeatUs);
    },
    heartbeat(state, ctx) {
      if (state.leader !== ctx.self) return;
      ctx.broadcast({ type: 'Heartbeat' });
      ctx.setTimer('heartbeat', ctx.params.heartbeatUs);
    },
  },
});
