/** Deliberately buggy versions of the Itai-Rodeh election. Each misreads one field of ELECTION. */
import type { MessageContext } from '../../../engine/protocol';
import { createMutantFactory } from '../../../fuzz/mutation/mutantFactories';
import { wrapMessageHandler } from '../../../fuzz/mutation/mutationHelpers';
import type { Mutant } from '../../../fuzz/mutation/types';

interface Fields {
  readonly role: string;
  readonly phase: number;
  readonly number: number;
}

const createMutant = createMutantFactory('itai-rodeh');

/** Changes the fields that an active node sees. */
const misread = (change: (state: Fields, message: Fields, ctx: MessageContext) => object) =>
  wrapMessageHandler('ELECTION', (handle) => (state, message, ctx) => {
    const own = state as never as Fields;
    const changes = own.role === 'candidate' ? change(own, message as Fields, ctx) : {};
    handle(state, { ...message, ...changes }, ctx);
  });

export const mutants: readonly Mutant[] = [
  createMutant(
    'ignores-dirty-bit',
    'A node whose message returns becomes the leader even if there was a tie.',
    ['uniqueLeader'],
    misread(() => ({ dirty: false })),
  ),
  createMutant(
    'ignores-hop-counter',
    'A node takes every message with its own number for its own message.',
    ['uniqueLeader'],
    misread(({ number }, message, { all }) =>
      message.number === number ? { hops: all.length } : {},
    ),
  ),
  createMutant(
    'ignores-phase',
    'A node compares only the numbers, even if they are from different phases.',
    ['uniqueLeader', 'termination'],
    misread(({ phase }) => ({ phase })),
  ),
];
