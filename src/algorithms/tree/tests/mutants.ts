/** Deliberately buggy versions (mutants) of the election in a tree. */
import type { LayerState } from '../../../engine/protocol';
import { createMutantFactory } from '../../../fuzz/mutation/mutantFactories';
import { castLayerState, wrapMessageHandler } from '../../../fuzz/mutation/mutationHelpers';
import type { State } from '../protocol/types';

const createMutant = createMutantFactory('tree', { prefix: 'tree-' });

const readState = castLayerState<State & LayerState>;

export const mutants = [
  createMutant(
    'keeps-last-id',
    'A node keeps the ID of the last token instead of the highest ID.',
    ['rightWinner'],
    wrapMessageHandler('TOKEN', (handle) => (state, message, ctx) => {
      readState(state).highest = ctx.rank(ctx.self);
      handle(state, message, ctx);
    }),
  ),
  createMutant(
    'drops-early-token',
    'A node discards a token that arrives during its wake-up phase.',
    ['termination'],
    wrapMessageHandler('TOKEN', (handle) => (state, message, ctx) => {
      if (readState(state).missingWakeups.length === 0) handle(state, message, ctx);
    }),
  ),
  createMutant(
    'first-wakeup-suffices',
    'A node ends its wake-up phase at the first WAKEUP.',
    ['tokenAfterWakeup'],
    wrapMessageHandler('WAKEUP', (handle) => (state, message, ctx) => {
      const own = readState(state);
      own.missingWakeups = own.missingWakeups.filter((neighbor) => neighbor === ctx.from);
      handle(state, message, ctx);
    }),
  ),
  createMutant(
    'result-sent-to-parent',
    'A node that decides also sends the result back to its parent.',
    ['messageCount'],
    wrapMessageHandler('TOKEN', (handle) => (state, message, ctx) => {
      const { leader } = readState(state);
      handle(state, message, ctx);
      if (readState(state).leader !== leader) ctx.reply({ ...message, type: 'TOKEN' });
    }),
  ),
  createMutant(
    'sender-becomes-parent',
    'A node takes the sender of its latest token as its parent.',
    ['spanningTree'],
    wrapMessageHandler('TOKEN', (handle) => (state, message, ctx) => {
      handle(state, message, ctx);
      readState(state).parent = ctx.from;
    }),
  ),
];
