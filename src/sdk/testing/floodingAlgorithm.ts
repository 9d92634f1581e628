/** A test fixture for topologies: each node floods the highest ID that it has heard of. */
import type { NodeId } from '../../engine/protocol';
import { defineAlgorithm } from '../defineAlgorithm';
import { defineTopology } from '../defineTopology';
import { LABELED_INITIATORS, isInitiator } from '../initiators';

export const floodingAlgorithm = defineAlgorithm({
  id: 'flooding',
  topology: defineTopology({ requires: 'any', default: { kind: 'random' } }),
  recovers: false,
  ranksNodes: true,
  textbookTiming: { params: {}, backgroundTimers: [] },
  params: { initiators: LABELED_INITIATORS },
  initialState: () => ({ parent: null as NodeId | null }),
  messages: { Best: { id: 'id' } },
  onStart(state, ctx) {
    if (!isInitiator(ctx)) return;
    state.leader = ctx.self;
    ctx.broadcast({ type: 'Best', id: ctx.self });
  },
  onMessage: {
    Best(state, { id }, ctx) {
      if (state.leader !== null && ctx.rank(id) <= ctx.rank(state.leader)) return;
      const isBetter = ctx.rank(id) > ctx.rank(ctx.self);
      state.leader = isBetter ? id : ctx.self;
      state.parent = isBetter ? ctx.from : null;
      ctx.broadcast({ type: 'Best', id: state.leader });
    },
  },
  electionMessages: { Best: 'always' },
  presentation: { treeParent: ({ parent }) => parent },
  checks: { properties: ['highestIdWins', 'eventualLeader', 'agreement', 'stability'] },
});
