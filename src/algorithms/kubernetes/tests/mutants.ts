/**
 * Mutants of Kubernetes leader election, each with one bug in its handling of leases or resource
 * versions.
 */
import type { Algorithm, Context, MessageContext } from '../../../engine/protocol';
import type { CandidateState, ServerState } from '../protocol/types';
import type { Mutant } from '../../../fuzz/mutation/types';
import {
  castLayerState,
  overrideHandlerContext,
  wrapMessageHandler,
  wrapTimerHandler,
} from '../../../fuzz/mutation/mutationHelpers';
import type { LayerMutation } from '../../../fuzz/mutation/mutationHelpers';
import { createMutantFactory } from '../../../fuzz/mutation/mutantFactories';

const createMutant = createMutantFactory('kubernetes');

/** Creates a mutant whose bug is in the API server rather than in the candidates. */
function createServerMutant(
  id: string,
  breaks: string,
  noticedBy: readonly string[],
  change: LayerMutation,
): Mutant {
  return {
    id,
    of: 'kubernetes',
    breaks,
    detectedBy: noticedBy,
    runWithBug: (algorithm, play) => play(withMutatedServer(algorithm, change)),
  };
}

function withMutatedServer(algorithm: Algorithm, change: LayerMutation): Algorithm {
  const { replica } = algorithm.kinds;
  const part = replica?.parts['store'];
  if (replica === undefined || part === undefined)
    throw new Error('The API server node kind was not found');
  const kinds = { ...algorithm.kinds, replica: { ...replica, parts: { store: change(part) } } };
  return { ...algorithm, kinds };
}

const ignoresResourceVersion = wrapMessageHandler('Update', (handle) => (state, m, ctx) => {
  const { resourceVersion } = castLayerState<ServerState>(state).stable;
  handle(state, { ...m, resourceVersion }, ctx);
});

/** The candidate trusts the stored `renewTime`, which comes from the holder's clock. */
const trustsStoredTime = wrapMessageHandler('GetReply', (handle) => (state, m, ctx) => {
  handle(state, m, ctx);
  const s = castLayerState<CandidateState>(state);
  if (s.observed !== null) s.observedTime = s.observed.renewTime;
});

const waitsHalfLease = wrapMessageHandler('GetReply', (handle) => (state, m, ctx) => {
  const s = castLayerState<CandidateState>(state);
  const originalTime = s.observedTime;
  const early =
    (originalTime ?? 0) - Math.floor((ctx.params as { readonly leaseUs: number }).leaseUs / 2);
  if (originalTime !== null) s.observedTime = early;
  handle(state, m, ctx);
  if (s.observedTime === early) s.observedTime = originalTime;
});

const keepsTransitionCount = wrapMessageHandler('GetReply', (handle) => (state, m, ctx) => {
  const count = Number((m as { readonly leaderTransitions: number }).leaderTransitions);
  const send: Context['send'] = (to, message) => {
    const outgoing = message.type === 'Update' ? { ...message, leaderTransitions: count } : message;
    ctx.send(to, outgoing as typeof message);
  };
  handle(state, m, overrideHandlerContext<Context>(ctx, { send }) as MessageContext);
});

/** Returns a context in which a leader's clock never reaches its renew deadline. */
function clampTimeBeforeDeadline<C extends Context>(state: CandidateState, ctx: C): C {
  const { leading, deadline } = state;
  if (!leading || deadline === null || ctx.now < deadline) return ctx;
  return overrideHandlerContext<Context>(ctx, { now: deadline - 1 }) as C;
}

const neverStepsDown: LayerMutation = (part) => {
  const messages = ['GetReply', 'UpdateReply'].map((type) =>
    wrapMessageHandler(
      type,
      (handle) => (s, m, ctx) =>
        handle(
          s,
          m,
          clampTimeBeforeDeadline<MessageContext>(castLayerState<CandidateState>(s), ctx),
        ),
    ),
  );
  const timers = ['retry', 'call'].map((name) =>
    wrapTimerHandler(
      name,
      (handle) => (s, ctx, key) =>
        handle(s, clampTimeBeforeDeadline(castLayerState<CandidateState>(s), ctx), key),
    ),
  );
  const ignoreDeadlineTimer = wrapTimerHandler('renewDeadline', () => () => undefined);
  return [...messages, ...timers, ignoreDeadlineTimer].reduce(
    (changed, change) => change(changed),
    part,
  );
};

/**
 * The leader measures its deadline from when the reply arrived instead of when the request was
 * sent.
 */
const measuresFromReply = wrapMessageHandler('UpdateReply', (handle) => (state, m, ctx) => {
  const s = castLayerState<CandidateState>(state);
  if (s.pending !== null) s.pending = { ...s.pending, sentUs: ctx.now };
  handle(state, m, ctx);
});

const stopsPolling = wrapTimerHandler('retry', (handle) => (state, ctx, key) => {
  const s = castLayerState<CandidateState>(state);
  if (s.observed === null || s.leading) handle(state, ctx, key);
});

export const mutants: readonly Mutant[] = [
  createServerMutant(
    'kubernetes-ignores-resource-version',
    'The API server ignores the resourceVersion of an update.',
    ['K1'],
    ignoresResourceVersion,
  ),
  createMutant(
    'kubernetes-trusts-renew-time',
    'A candidate compares the stored renewTime with its own clock.',
    ['K2', 'liveness'],
    trustsStoredTime,
  ),
  createMutant(
    'kubernetes-takes-over-early',
    'A candidate waits for only half the lease duration.',
    ['K2'],
    waitsHalfLease,
  ),
  createMutant(
    'kubernetes-transitions-not-counted',
    'A new holder does not increment leaderTransitions.',
    ['K4'],
    keepsTransitionCount,
  ),
  createMutant(
    'kubernetes-ignores-renew-deadline',
    'A leader keeps acting without renewing its lease.',
    ['K5'],
    neverStepsDown,
  ),
  createMutant(
    'kubernetes-deadline-from-reply',
    'The renew deadline is measured from the reply instead of the request.',
    ['K5'],
    measuresFromReply,
  ),
  createMutant(
    'kubernetes-stops-polling',
    'A candidate stops polling once it has seen the Lease object.',
    ['liveness'],
    stopsPolling,
  ),
];
