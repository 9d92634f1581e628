/**
 * Deliberately buggy versions (mutants) of textbook Bully. Each has one mistake that is easy to
 * make when implementing the algorithm.
 */
import type { Context, MessageContext } from '../../../engine/protocol';
import { garciaMolinaMutants } from './mutantsGarciaMolina';
import * as bugs from '../fuzz/bugs';
import type { Mutant } from '../../../fuzz/mutation/types';
import {
  overrideHandlerContext,
  wrapHandlerContexts,
  wrapMessageHandler,
} from '../../../fuzz/mutation/mutationHelpers';
import { createMutantFactory } from '../../../fuzz/mutation/mutantFactories';

const MESSAGE_TYPES = ['ELECTION', 'OK', 'COORDINATOR', 'PING', 'PONG'];

const createMutant = createMutantFactory('bully');

function getLowerNodes(ctx: Context): readonly string[] {
  return ctx.peers.filter((peer) => ctx.rank(peer) < ctx.rank(ctx.self));
}

const ignoresOk = wrapMessageHandler('OK', () => (_s, _m, ctx) => ctx.rule('OK2'));

const acceptsLowerCoordinator = wrapMessageHandler('COORDINATOR', (handle) => (s, m, ctx) => {
  handle(s, m, overrideHandlerContext<MessageContext>(ctx, { rank: () => 0 }));
});

const ignoresLowerCoordinator = wrapMessageHandler('COORDINATOR', (handle) => (s, m, ctx) => {
  if (ctx.rank(ctx.from) > ctx.rank(ctx.self)) handle(s, m, ctx);
});

/** Injected bug: a node also sends its first ELECTION message to the nodes with lower IDs. */
const sendsElectionToAll = wrapHandlerContexts(MESSAGE_TYPES, (ctx) => {
  let hasAsked = false;
  return overrideHandlerContext(ctx, {
    send: (to, message) => {
      ctx.send(to, message);
      if (message.type !== 'ELECTION' || hasAsked) return;
      hasAsked = true;
      for (const node of getLowerNodes(ctx)) ctx.send(node, message);
    },
  });
});

const repliesOkToCoordinator = wrapMessageHandler('COORDINATOR', (handle) => (s, m, ctx) => {
  handle(s, m, ctx);
  ctx.reply({ type: 'OK' });
});

const shortensOkTimeout = wrapHandlerContexts(MESSAGE_TYPES, (ctx) =>
  overrideHandlerContext(ctx, {
    setTimer: (name, us, key) => {
      ctx.setTimer(name, name === 'okWait' ? Math.floor(us / 8) : us, key);
    },
  }),
);

const repliesWithoutElecting = wrapMessageHandler(
  'ELECTION',
  () => (_s, _m, ctx) => ctx.reply({ type: 'OK' }),
);

const neverSuspects = wrapHandlerContexts(MESSAGE_TYPES, (ctx) =>
  overrideHandlerContext(ctx, {
    setTimer: (name, us, key) => {
      if (name !== 'pingWait') ctx.setTimer(name, us, key);
    },
  }),
);

export const mutants: readonly Mutant[] = [
  createMutant(
    'ok-ignored',
    'A node ignores OK and continues as if no higher node were alive.',
    ['B3', 'B4'],
    ignoresOk,
  ),
  createMutant(
    'lower-coordinator-accepted',
    'A node accepts a coordinator with a lower ID.',
    ['B4'],
    acceptsLowerCoordinator,
  ),
  createMutant(
    'lower-coordinator-ignored',
    'A node ignores COORDINATOR from a lower node instead of starting an election.',
    ['B4'],
    ignoresLowerCoordinator,
  ),
  createMutant(
    'election-sent-to-all',
    'A node also sends ELECTION to nodes with lower IDs.',
    ['B4'],
    sendsElectionToAll,
  ),
  createMutant(
    'unsolicited-ok',
    'A node replies to COORDINATOR with an unsolicited OK.',
    ['B4'],
    repliesOkToCoordinator,
  ),
  createMutant(
    'ok-timeout-too-short',
    'A node waits for only an eighth of the OK timeout.',
    ['B3', 'B4'],
    shortensOkTimeout,
  ),
  createMutant(
    'coordinator-not-announced',
    'The winner becomes the coordinator without sending COORDINATOR.',
    ['B1', 'B2', 'liveness'],
    bugs.coordinatorNotAnnounced.mutate,
  ),
  createMutant(
    'ok-without-election',
    'A node replies OK but does not start its own election.',
    ['B1', 'B2', 'B4', 'liveness'],
    repliesWithoutElecting,
  ),
  createMutant(
    'never-suspects',
    'Followers never detect that the coordinator has crashed.',
    ['B1', 'B2', 'B4', 'liveness'],
    neverSuspects,
  ),
  createMutant(
    'no-coordinator-timeout',
    'A node that has received an OK waits forever for COORDINATOR.',
    ['B2', 'B4', 'liveness'],
    bugs.noCoordinatorTimeout.mutate,
  ),
  createMutant(
    'no-election-on-restart',
    'A node sends no messages when it restarts.',
    ['B1', 'B2', 'liveness'],
    bugs.noElectionOnRestart.mutate,
  ),
  ...garciaMolinaMutants,
];
