/**
 * Deliberately buggy versions (mutants) of single-decree Paxos and Multi-Paxos. Each has one
 * mistake that is easy to make when implementing the paper.
 */
import type { AnyMessage, Context, MessageContext } from '../../../engine/protocol';
import * as bugs from '../fuzz/bugs';
import type { Mutant } from '../../../fuzz/mutation/types';
import type { LayerMutation } from '../../../fuzz/mutation/mutationHelpers';
import {
  overrideHandlerContext,
  createContextWithoutPersistence,
  wrapMessageHandler,
  wrapTimerHandler,
} from '../../../fuzz/mutation/mutationHelpers';
import { leaseMutants } from './leaseMutants';
import { createMutantFactory } from '../../../fuzz/mutation/mutantFactories';

const SINGLE_AND_MULTI = ['single', 'multi'];

const defineMutant = createMutantFactory('paxos', { prefix: 'paxos-', variants: SINGLE_AND_MULTI });

/** Combines several injected bugs into one, applying them in order. */
function composeChanges(...changes: readonly LayerMutation[]): LayerMutation {
  return (part) => changes.reduce((changed, change) => change(changed), part);
}

/** Wraps a context so that every outgoing message passes through `rewrite`. */
function withRewrittenMessages<C extends Context>(
  ctx: C,
  rewrite: (message: AnyMessage) => AnyMessage,
): C {
  return overrideHandlerContext<Context>(ctx, {
    send: (to, message) => ctx.send(to, rewrite(message)),
    broadcast: (message) => ctx.broadcast(rewrite(message)),
  }) as C;
}

const getStableState = (s: object): { maxBal: number } =>
  (s as { readonly stable: { maxBal: number } }).stable;

const forgetsPromise = wrapMessageHandler('Prepare', (handle) => (s, m, ctx) => {
  const before = getStableState(s).maxBal;
  handle(s, m, createContextWithoutPersistence(ctx));
  getStableState(s).maxBal = before;
});

const repliesBeforePersisting = wrapMessageHandler('Accept', (handle) => (s, m, ctx) => {
  handle(s, m, createContextWithoutPersistence(ctx));
  ctx.persist();
});

const promisesAll = wrapMessageHandler('Prepare', (handle) => (s, m, ctx) => {
  const { b } = m as { readonly b?: number };
  getStableState(s).maxBal = Math.min(getStableState(s).maxBal, (b ?? 0) - 1);
  handle(s, m, ctx);
});

/**
 * Injected bug: every node uses the first node's ballot numbers, so ballots are no longer unique.
 */
const sharesBallots: LayerMutation = (part) => {
  const names = part.timers.filter((name) => name === 'retry' || name === 'propose');
  return composeChanges(
    ...names.map((name) =>
      wrapTimerHandler(name, (handle) => (s, ctx, key) => {
        const all = [ctx.self, ...ctx.peers];
        handle(s, overrideHandlerContext<Context>(ctx, { all }), key);
      }),
    ),
  )(part);
};

const learnsFromOne = wrapMessageHandler('Accepted', (handle) => (s, m, ctx) => {
  handle(s, m, overrideHandlerContext<MessageContext>(ctx, { all: [ctx.self] }));
});

/**
 * Injected bug: the proposer sends one value to the other acceptors, but always sends its own ID to
 * itself.
 */
const twoValues = wrapMessageHandler('Promise', (handle) => (s, m, ctx) => {
  const masked = overrideHandlerContext<MessageContext>(ctx, {
    send: (to, message) =>
      ctx.send(
        to,
        message.type === 'Accept' ? Object.assign({ ...message }, { v: ctx.self }) : message,
      ),
  });
  handle(s, m, masked);
});

const proposesOtherNode = wrapMessageHandler('Promise', (handle) => (s, m, ctx) => {
  const v = ctx.peers[0] ?? ctx.self;
  handle(
    s,
    m,
    withRewrittenMessages(ctx, (message) =>
      message.type === 'Accept' ? { ...message, v } : message,
    ),
  );
});

const neverRetries = wrapTimerHandler('retry', () => (_s, ctx) => ctx.setTimer('retry', 100_000));

const sendsNoHeartbeats = wrapTimerHandler('heartbeat', (handle) => (s, ctx, key) => {
  handle(s, overrideHandlerContext<Context>(ctx, { broadcast: () => undefined }), key);
});

const skipsReported = wrapMessageHandler('Promise', (handle) => (s, m, ctx) => {
  const { slots } = m as { readonly slots?: readonly unknown[] };
  handle(s, { ...m, slots: (slots ?? []).slice(1) }, ctx);
});

export const mutants: readonly Mutant[] = [
  defineMutant(
    'forgets-promise',
    'An acceptor forgets what it has promised.',
    ['P4', 'P1'],
    forgetsPromise,
  ),
  defineMutant(
    'never-persists',
    'An acceptor replies without writing to disk.',
    ['P4', 'P1'],
    bugs.neverPersists.mutate,
  ),
  defineMutant(
    'accepted-before-persist',
    'An acceptor sends Accepted before writing the value to disk.',
    ['P4'],
    repliesBeforePersisting,
  ),
  defineMutant(
    'majority-off-by-one',
    'Half of an even number of nodes counts as a majority.',
    ['P1', 'P3', 'P6'],
    bugs.majorityOffByOne.mutate,
  ),
  defineMutant(
    'ignores-accepted-values',
    'A proposer ignores the values reported in Promise messages.',
    ['P1', 'P6'],
    bugs.ignoresAcceptedValues.mutate,
  ),
  defineMutant(
    'accepts-lower-ballot',
    'An acceptor accepts a ballot lower than the one it promised.',
    ['P4', 'P1'],
    bugs.acceptsLowerBallot.mutate,
  ),
  defineMutant(
    'promises-lower-ballot',
    'An acceptor promises a ballot lower than one it has already promised.',
    ['P4', 'P1'],
    promisesAll,
  ),
  defineMutant('ballots-not-unique', 'All proposers use the same ballots.', ['P5'], sharesBallots),
  defineMutant(
    'learns-without-quorum',
    'A learner treats a value as chosen after a single acceptance.',
    ['P3'],
    learnsFromOne,
  ),
  defineMutant(
    'two-values-per-ballot',
    'A proposer sends two different values in one ballot.',
    ['P5'],
    twoValues,
    ['single'],
  ),
  defineMutant(
    'unproposed-value',
    'A proposer sends the ID of a node that never proposed.',
    ['P2'],
    proposesOtherNode,
    ['single'],
  ),
  defineMutant('never-retries', 'A proposer never retries.', ['P7', 'liveness'], neverRetries),
  defineMutant(
    'no-heartbeats',
    'The leader sends no heartbeats.',
    ['P7', 'liveness'],
    sendsNoHeartbeats,
    ['multi'],
  ),
  defineMutant(
    'skips-reported-slot',
    'A new leader skips the first reported slot.',
    ['P1', 'P6'],
    skipsReported,
    ['multi'],
  ),
  ...leaseMutants,
];
