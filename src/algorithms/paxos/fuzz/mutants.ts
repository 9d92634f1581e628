/**
 * Mutants of single-decree Paxos and Multi-Paxos. Each injects one bug that is easy to make when
 * implementing the paper.
 */
import type { AnyMessage, Context, MessageContext } from '../../../engine/protocol';
import type { Mutant } from '../../../fuzz/mutation/types';
import type { Change } from '../../../fuzz/mutation/wrap';
import { disguised, forgetful, onMessage, onTimer } from '../../../fuzz/mutation/wrap';
import { leaseMutants } from './mutantsLease';
import { createMutantFactory } from '../../../fuzz/mutation/define';

const BOTH = ['single', 'multi'];

const mutant = createMutantFactory('paxos', { prefix: 'paxos-', variants: BOTH });

/** Applies the changes in order. */
function together(...changes: readonly Change[]): Change {
  return (part) => changes.reduce((changed, change) => change(changed), part);
}

/** Wraps a context so that every outgoing message passes through `rewrite`. */
function saying<C extends Context>(ctx: C, other: (message: AnyMessage) => AnyMessage): C {
  return disguised<Context>(ctx, {
    send: (to, message) => ctx.send(to, other(message)),
    broadcast: (message) => ctx.broadcast(other(message)),
  }) as C;
}

const stableOf = (s: object): { maxBal: number } =>
  (s as { readonly stable: { maxBal: number } }).stable;

const forgetsPromise = onMessage('Prepare', (handle) => (s, m, ctx) => {
  const before = stableOf(s).maxBal;
  handle(s, m, forgetful(ctx));
  stableOf(s).maxBal = before;
});

const neverWrites = together(
  onMessage('Prepare', (handle) => (s, m, ctx) => handle(s, m, forgetful(ctx))),
  onMessage('Accept', (handle) => (s, m, ctx) => handle(s, m, forgetful(ctx))),
);

const saysFirst = onMessage('Accept', (handle) => (s, m, ctx) => {
  handle(s, m, forgetful(ctx));
  ctx.persist();
});

/** Treats exactly half of an even-sized cluster as a majority. */
const halfIsEnough: Change = together(
  ...['Promise', 'Accepted'].map((type) =>
    onMessage(type, (handle) => (s, m, ctx) => {
      const all = ctx.all.length % 2 === 0 ? ctx.all.slice(1) : ctx.all;
      handle(s, m, disguised<MessageContext>(ctx, { all }));
    }),
  ),
);

const ownValue = onMessage('Promise', (handle) => (s, m, ctx) => {
  const blank = 'slots' in m ? { slots: [] } : { vBal: 0, vVal: null };
  handle(s, { ...m, ...blank }, ctx);
});

const acceptsAll = onMessage('Accept', (handle) => (s, m, ctx) => {
  const { b } = m as { readonly b?: number };
  stableOf(s).maxBal = Math.min(stableOf(s).maxBal, b ?? 0);
  handle(s, m, ctx);
});

const promisesAll = onMessage('Prepare', (handle) => (s, m, ctx) => {
  const { b } = m as { readonly b?: number };
  stableOf(s).maxBal = Math.min(stableOf(s).maxBal, (b ?? 0) - 1);
  handle(s, m, ctx);
});

/** Every node numbers its ballots as if it were the first node. */
const sameNumbers: Change = (part) => {
  const names = part.timers.filter((name) => name === 'retry' || name === 'propose');
  return together(
    ...names.map((name) =>
      onTimer(name, (handle) => (s, ctx, key) => {
        const all = [ctx.self, ...ctx.peers];
        handle(s, disguised<Context>(ctx, { all }), key);
      }),
    ),
  )(part);
};

const learnsFromOne = onMessage('Accepted', (handle) => (s, m, ctx) => {
  handle(s, m, disguised<MessageContext>(ctx, { all: [ctx.self] }));
});

/**
 * The proposer sends its own ID in Accept to itself, whichever value it sends to the other
 * acceptors.
 */
const twoValues = onMessage('Promise', (handle) => (s, m, ctx) => {
  const masked = disguised<MessageContext>(ctx, {
    send: (to, message) =>
      ctx.send(
        to,
        message.type === 'Accept' ? Object.assign({ ...message }, { v: ctx.self }) : message,
      ),
  });
  handle(s, m, masked);
});

const anotherName = onMessage('Promise', (handle) => (s, m, ctx) => {
  const v = ctx.peers[0] ?? ctx.self;
  handle(
    s,
    m,
    saying(ctx, (message) => (message.type === 'Accept' ? { ...message, v } : message)),
  );
});

const givesUp = onTimer('retry', () => (_s, ctx) => ctx.setTimer('retry', 100_000));

const keepsSilent = onTimer('heartbeat', (handle) => (s, ctx, key) => {
  handle(s, disguised<Context>(ctx, { broadcast: () => undefined }), key);
});

const skipsReported = onMessage('Promise', (handle) => (s, m, ctx) => {
  const { slots } = m as { readonly slots?: readonly unknown[] };
  handle(s, { ...m, slots: (slots ?? []).slice(1) }, ctx);
});

export const mutants: readonly Mutant[] = [
  mutant(
    'forgets-promise',
    'An acceptor forgets what it has promised.',
    ['P4', 'P1'],
    forgetsPromise,
  ),
  mutant('never-writes', 'An acceptor replies without writing to disk.', ['P4', 'P1'], neverWrites),
  mutant(
    'says-first',
    'An acceptor sends Accepted before writing the value to disk.',
    ['P4'],
    saysFirst,
  ),
  mutant(
    'half-is-enough',
    'Half of an even number of nodes counts as a majority.',
    ['P1', 'P3', 'P6'],
    halfIsEnough,
  ),
  mutant(
    'own-value',
    'A proposer ignores the values reported in Promise messages.',
    ['P1', 'P6'],
    ownValue,
  ),
  mutant(
    'accepts-all',
    'An acceptor accepts a ballot lower than the one it promised.',
    ['P4', 'P1'],
    acceptsAll,
  ),
  mutant(
    'promises-all',
    'An acceptor promises a ballot lower than one it has already promised.',
    ['P4', 'P1'],
    promisesAll,
  ),
  mutant('same-numbers', 'All proposers use the same ballots.', ['P5'], sameNumbers),
  mutant(
    'learns-from-one',
    'A learner treats a value as chosen after a single acceptance.',
    ['P3'],
    learnsFromOne,
  ),
  mutant('two-values', 'A proposer sends two different values in one ballot.', ['P5'], twoValues, [
    'single',
  ]),
  mutant(
    'another-name',
    'A proposer sends the ID of a node that never proposed.',
    ['P2'],
    anotherName,
    ['single'],
  ),
  mutant('gives-up', 'A proposer never retries.', ['P7', 'liveness'], givesUp),
  mutant('keeps-silent', 'The leader sends no heartbeats.', ['P7', 'liveness'], keepsSilent, [
    'multi',
  ]),
  mutant(
    'skips-reported',
    'A new leader skips the first reported slot.',
    ['P1', 'P6'],
    skipsReported,
    ['multi'],
  ),
  ...leaseMutants,
];
