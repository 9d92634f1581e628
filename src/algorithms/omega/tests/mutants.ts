/** Deliberately buggy versions of Ω. */
import type { LayerState } from '../../../engine/protocol';
import { createMutantFactory } from '../../../fuzz/mutation/mutantFactories';
import {
  castLayerState,
  overrideHandlerContext,
  wrapMessageHandler,
  wrapTimerHandler,
} from '../../../fuzz/mutation/mutationHelpers';
import type { Mutant } from '../../../fuzz/mutation/types';
import type { State } from '../protocol/types';

const createMutant = createMutantFactory('omega');

export const mutants: readonly Mutant[] = [
  createMutant(
    'timeout-never-grows',
    'A node keeps its timeout after a false suspicion.',
    ['timeoutGrows'],
    wrapTimerHandler('timeout', (handle) => (state, ctx, key) => {
      const params = { ...ctx.params, growTimeout: false };
      handle(state, overrideHandlerContext(ctx, { params }), key);
    }),
  ),
  createMutant(
    'suspicion-is-final',
    'A node ignores replies from the nodes that it suspects.',
    ['eventualLeadership', 'liveness'],
    wrapMessageHandler('REPLY', (handle) => (state, message, ctx) => {
      const { suspected } = castLayerState<State & LayerState>(state);
      if (!suspected.includes(ctx.from)) handle(state, message, ctx);
    }),
  ),
  createMutant(
    'alive-not-cleared',
    'A node counts replies from earlier periods, so it never notices a crash.',
    ['eventualLeadership', 'liveness'],
    wrapTimerHandler('timeout', (handle) => (state, ctx, key) => {
      handle(state, ctx, key);
      Object.assign(state, { alive: ctx.peers });
    }),
  ),
];
