/**
 * Mutants of Kubernetes leader election, each with one bug in its handling of leases or resource
 * versions.
 */
import type { Algorithm, Context, MessageContext } from '../../../engine/protocol';
import type { candidateOf, serverOf } from '../properties/view';
import type { Mutant } from '../../../fuzz/mutation/types';
import { as, disguised, onMessage, onTimer } from '../../../fuzz/mutation/wrap';
import type { Change } from '../../../fuzz/mutation/wrap';
import { createMutantFactory } from '../../../fuzz/mutation/define';

type After<Of extends (...step: never) => { readonly after: object } | null> = NonNullable<
  ReturnType<Of>
>['after'];
type ServerState = After<typeof serverOf>;
type CandidateState = After<typeof candidateOf>;

const mutant = createMutantFactory('kubernetes');

/** Creates a mutant whose bug is in the API server rather than in the candidates. */
function serverMutant(
  id: string,
  breaks: string,
  noticedBy: readonly string[],
  change: Change,
): Mutant {
  return {
    ...{ id, of: 'kubernetes', breaks, noticedBy },
    exhibit: (algorithm, play) => play(withServer(algorithm, change)),
  };
}

function withServer(algorithm: Algorithm, change: Change): Algorithm {
  const { replica } = algorithm.kinds;
  const part = replica?.parts['store'];
  if (replica === undefined || part === undefined) throw new Error('There is no API server');
  const kinds = { ...algorithm.kinds, replica: { ...replica, parts: { store: change(part) } } };
  return { ...algorithm, kinds };
}

const blind = onMessage('Update', (handle) => (state, m, ctx) => {
  const { resourceVersion } = as<ServerState>(state).stable;
  handle(state, { ...m, resourceVersion }, ctx);
});

/** The candidate trusts the stored `renewTime`, which comes from the holder's clock. */
const storedTime = onMessage('GetReply', (handle) => (state, m, ctx) => {
  handle(state, m, ctx);
  const s = as<CandidateState>(state);
  if (s.observed !== null) s.observedTime = s.observed.renewTime;
});

const impatient = onMessage('GetReply', (handle) => (state, m, ctx) => {
  const s = as<CandidateState>(state);
  const was = s.observedTime;
  const early = (was ?? 0) - Math.floor((ctx.params as { readonly leaseUs: number }).leaseUs / 2);
  if (was !== null) s.observedTime = early;
  handle(state, m, ctx);
  if (s.observedTime === early) s.observedTime = was;
});

const sameCount = onMessage('GetReply', (handle) => (state, m, ctx) => {
  const count = Number((m as { readonly leaderTransitions: number }).leaderTransitions);
  const send: Context['send'] = (to, message) => {
    const said = message.type === 'Update' ? { ...message, leaderTransitions: count } : message;
    ctx.send(to, said as typeof message);
  };
  handle(state, m, disguised<Context>(ctx, { send }) as MessageContext);
});

/** Returns a context in which a leader's clock never reaches its renew deadline. */
function timeless<C extends Context>(state: CandidateState, ctx: C): C {
  const { leading, deadline } = state;
  if (!leading || deadline === null || ctx.now < deadline) return ctx;
  return disguised<Context>(ctx, { now: deadline - 1 }) as C;
}

const neverStops: Change = (part) => {
  const messages = ['GetReply', 'UpdateReply'].map((type) =>
    onMessage(
      type,
      (handle) => (s, m, ctx) => handle(s, m, timeless<MessageContext>(as<CandidateState>(s), ctx)),
    ),
  );
  const timers = ['retry', 'call'].map((name) =>
    onTimer(
      name,
      (handle) => (s, ctx, key) => handle(s, timeless(as<CandidateState>(s), ctx), key),
    ),
  );
  const sleeps = onTimer('renewDeadline', () => () => undefined);
  return [...messages, ...timers, sleeps].reduce((changed, change) => change(changed), part);
};

/**
 * The leader measures its deadline from when the reply arrived instead of when the request was
 * sent.
 */
const countsLate = onMessage('UpdateReply', (handle) => (state, m, ctx) => {
  const s = as<CandidateState>(state);
  if (s.pending !== null) s.pending = { ...s.pending, sentUs: ctx.now };
  handle(state, m, ctx);
});

const givesUp = onTimer('retry', (handle) => (state, ctx, key) => {
  const s = as<CandidateState>(state);
  if (s.observed === null || s.leading) handle(state, ctx, key);
});

export const mutants: readonly Mutant[] = [
  serverMutant(
    'kubernetes-blind',
    'The API server ignores the resourceVersion of an update',
    ['K1'],
    blind,
  ),
  mutant(
    'kubernetes-stored-time',
    'A candidate compares the stored renewTime with its own clock',
    ['K2', 'liveness'],
    storedTime,
  ),
  mutant(
    'kubernetes-impatient',
    'A candidate waits for only half the lease duration',
    ['K2'],
    impatient,
  ),
  mutant(
    'kubernetes-same-count',
    'A new holder does not increment leaderTransitions',
    ['K4'],
    sameCount,
  ),
  mutant(
    'kubernetes-never-stops',
    'A leader keeps acting without renewing its lease',
    ['K5'],
    neverStops,
  ),
  mutant(
    'kubernetes-counts-late',
    'The renew deadline is measured from the reply instead of the request',
    ['K5'],
    countsLate,
  ),
  mutant(
    'kubernetes-gives-up',
    'A candidate stops polling once it has seen the Lease object',
    ['liveness'],
    givesUp,
  ),
];
