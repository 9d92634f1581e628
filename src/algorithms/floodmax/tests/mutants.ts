/** Deliberately buggy versions (mutants) of FloodMax. */
import type { LayerState, MessageContext } from '../../../engine/protocol';
import { createMutantFactory } from '../../../fuzz/mutation/mutantFactories';
import {
  castLayerState,
  overrideHandlerContext,
  wrapHandlerContexts,
  wrapMessageHandler,
} from '../../../fuzz/mutation/mutationHelpers';
import type { State } from '../protocol/types';

const createMutant = createMutantFactory('floodmax', { prefix: 'floodmax-' });

export const mutants = [
  createMutant(
    'one-round-short',
    'The nodes decide one round too early.',
    ['rightWinner', 'messageCount'],
    wrapHandlerContexts(['MAX'], (ctx) =>
      overrideHandlerContext(ctx, { diameter: Math.max(1, ctx.diameter - 1) }),
    ),
  ),
  createMutant(
    'sends-own-id',
    'A node sends its own ID in every round, instead of the highest that it has seen.',
    ['rightWinner', 'roundInvariant'],
    wrapHandlerContexts(['MAX'], (ctx) =>
      overrideHandlerContext(ctx, {
        broadcast: (message) => ctx.broadcast({ ...message, id: ctx.rank(ctx.self) } as never),
      }),
    ),
  ),
  createMutant(
    'drops-early-messages',
    'A node discards a message for a round that it has not reached yet.',
    ['termination'],
    wrapMessageHandler('MAX', (handle) => (state, message, ctx) => {
      const { rounds } = castLayerState<State & LayerState>(state);
      if ((message as { round: number }).round <= rounds + 1) handle(state, message, ctx);
    }),
  ),
  createMutant(
    'counts-duplicates',
    'A node counts the messages of a round, instead of the neighbors that sent them.',
    ['rightWinner', 'roundInvariant'],
    wrapMessageHandler('MAX', (handle) => (state, message, ctx) => {
      const from = `${ctx.from} at ${ctx.now}`;
      handle(state, message, overrideHandlerContext<MessageContext>(ctx, { from }));
    }),
  ),
];
