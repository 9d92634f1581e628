/** Deliberately buggy versions of Franklin's algorithm. */
import type { MessageContext } from '../../../engine/protocol';
import { createMutantFactory } from '../../../fuzz/mutation/mutantFactories';
import { overrideHandlerContext, wrapMessageHandler } from '../../../fuzz/mutation/mutationHelpers';
import type { Mutant } from '../../../fuzz/mutation/types';

const createMutant = createMutantFactory('franklin');
const read = (value: object) =>
  value as { readonly role: string; readonly phase: number; readonly clockwise: boolean };

export const mutants: readonly Mutant[] = [
  createMutant(
    'drops-early-ids',
    'A node that becomes passive discards the IDs that it kept for the next phase.',
    ['termination'],
    wrapMessageHandler('ELECTION', (handle) => (state, message, ctx) => {
      const wasActive = read(state).role === 'candidate';
      const send: MessageContext['send'] = (to, sent) => {
        if (!wasActive || read(state).role !== 'passive') ctx.send(to, sent);
      };
      handle(state, message, overrideHandlerContext(ctx, { send }));
    }),
  ),
  createMutant(
    'compares-one-side',
    'An active node ends its phase as soon as one ID has arrived.',
    ['rightWinner', 'termination', 'messageCount'],
    wrapMessageHandler('ELECTION', (handle) => (state, message, ctx) => {
      const wasActive = read(state).role === 'candidate';
      handle(state, message, ctx);
      if (wasActive) handle(state, { ...message, clockwise: !read(message).clockwise }, ctx);
    }),
  ),
  createMutant(
    'lowest-id-wins',
    'The nodes compare their IDs the wrong way around.',
    ['rightWinner'],
    wrapMessageHandler('ELECTION', (handle) => (state, message, ctx) => {
      const { id } = message as { readonly id: number };
      const isActive = read(state).role === 'candidate';
      handle(state, isActive ? { ...message, id: 2 * ctx.rank(ctx.self) - id } : message, ctx);
    }),
  ),
];
