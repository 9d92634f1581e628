/**
 * Deliberately buggy versions (mutants) of PaxosLease. Each has one mistake that the paper warns
 * about or that is easy to overlook.
 */
import type { AnyMessage, MessageContext, LayerState } from '../../../engine/protocol';
import type { LeaseState } from '../protocol/lease/types';
import type { Mutant } from '../../../fuzz/mutation/types';
import {
  castLayerState,
  overrideHandlerContext,
  wrapMessageHandler,
  wrapTimerHandler,
} from '../../../fuzz/mutation/mutationHelpers';
import type { LayerMutation } from '../../../fuzz/mutation/mutationHelpers';
import { createMutantFactory } from '../../../fuzz/mutation/mutantFactories';

const defineMutant = createMutantFactory('paxos', { variants: ['lease'] });

/** Reads a numeric field from an untyped message. */
function readNumberField(message: object, name: string): number {
  return Number((message as { readonly [name: string]: unknown })[name]);
}

const asLeaseState = (s: LayerState): LeaseState => castLayerState<LeaseState>(s);

function getLeaseUs({ params }: { readonly params: object }): number {
  return (params as { readonly leaseUs: number }).leaseUs;
}

/**
 * Injected bug: the proposer starts its lease timer only after a majority has accepted, instead of
 * before sending Propose. See published result O-P11.
 */
export const lateLeaseTimerMutation: LayerMutation = (part) => {
  const silent = wrapMessageHandler('PrepareReply', (handle) => (s, m, ctx) => {
    const setTimer: MessageContext['setTimer'] = (name, us, key) => {
      if (name !== 'lease') ctx.setTimer(name, us, key);
    };
    handle(s, m, overrideHandlerContext<MessageContext>(ctx, { setTimer }));
  });
  const late = wrapMessageHandler('ProposeReply', (handle) => (s, m, ctx) => {
    const before = asLeaseState(s).held;
    asLeaseState(s).untilUs = ctx.now + getLeaseUs(ctx);
    handle(s, m, ctx);
    const { held } = asLeaseState(s);
    if (held !== null && held !== before) ctx.setTimer('lease', getLeaseUs(ctx), held.timer);
  });
  return late(silent(part));
};

const skipsRestartWait: LayerMutation = (part) => ({
  ...part,
  onRestart: (s, ctx) => {
    part.onRestart(
      s,
      overrideHandlerContext(ctx, { params: { ...ctx.params, restartWaitUs: null } }),
    );
  },
});

/**
 * Injected bug: any node can send Release, and acceptors drop their accepted proposal without
 * checking its ballot.
 */
const releasesAny: LayerMutation = (part) => {
  const release = part.actions?.['release'];
  const clears = wrapMessageHandler('Release', (handle) => (s, m, ctx) => {
    handle(s, { ...m, b: asLeaseState(s).accepted?.ballot ?? 0 }, ctx);
  });
  return {
    ...clears(part),
    actions: {
      release: (s, args, ctx) => {
        const { held, ballot } = asLeaseState(s);
        const message: AnyMessage = { type: 'Release', b: ballot };
        if (held !== null) release?.(s, args, ctx);
        else for (const to of ctx.all) ctx.send(to, message);
      },
    },
  };
};

const restartsUncounted: LayerMutation = (part) => ({
  ...part,
  onRestart: (s, ctx) => {
    asLeaseState(s).stable = { restarts: asLeaseState(s).stable.restarts - 1 };
    part.onRestart(s, ctx);
  },
});

const acceptsBelow = wrapMessageHandler('Propose', (handle) => (s, m, ctx) => {
  const { promised } = asLeaseState(s);
  asLeaseState(s).promised = 0;
  handle(s, m, ctx);
  asLeaseState(s).promised = Math.max(promised, readNumberField(m, 'b'));
});

/**
 * Injected bug: an acceptor accepts a proposal without promising its ballot. Exported for the test
 * in which a delayed Propose overwrites a newer one.
 */
export const acceptWithoutPromisingMutation = wrapMessageHandler(
  'Propose',
  (handle) => (s, m, ctx) => {
    const { promised } = asLeaseState(s);
    handle(s, m, ctx);
    asLeaseState(s).promised = promised;
  },
);

const ignoresOtherOwner = wrapMessageHandler('PrepareReply', (handle) => (s, m, ctx) => {
  handle(s, { ...m, accepted: null, owner: null }, ctx);
});

const majorityOffByOne = wrapMessageHandler('ProposeReply', (handle) => (s, m, ctx) => {
  // Hide two acceptors from the proposer, so that it needs one vote fewer for a majority.
  const all = ctx.all.slice(0, Math.max(1, ctx.all.length - 2));
  handle(s, m, overrideHandlerContext<MessageContext>(ctx, { all }));
});

const keepsExpiredLease = wrapTimerHandler('lease', (handle) => (s, ctx, key) => {
  if (asLeaseState(s).held?.timer !== key) handle(s, ctx, key);
});

const forgetsPromise = wrapTimerHandler('accepted', (handle) => (s, ctx, key) => {
  handle(s, ctx, key);
  asLeaseState(s).promised = 0;
});

const expiresEarly = wrapMessageHandler('Propose', (handle) => (s, m, ctx) => {
  handle(s, { ...m, forUs: Math.ceil(readNumberField(m, 'forUs') / 2) }, ctx);
});

export const leaseMutants: readonly Mutant[] = [
  defineMutant(
    'lease-timer-from-acceptance',
    'The holder starts its timer when a majority has accepted, not before it proposes.',
    ['PL1', 'PL2', 'PL3'],
    lateLeaseTimerMutation,
  ),
  defineMutant(
    'lease-no-wait-after-restart',
    'A restarted acceptor replies immediately.',
    ['PL1', 'PL2', 'PL4'],
    skipsRestartWait,
  ),
  defineMutant(
    'lease-release-ignores-ballot',
    'Any node can send Release, and acceptors clear their accepted proposal regardless of its ballot.',
    ['PL5'],
    releasesAny,
  ),
  defineMutant(
    'lease-reuses-ballots',
    'A proposer does not count its restarts and reuses ballots.',
    ['PL6'],
    restartsUncounted,
  ),
  defineMutant(
    'lease-accepts-lower-ballot',
    'An acceptor accepts a ballot lower than the one it promised.',
    ['PL5'],
    acceptsBelow,
  ),
  defineMutant(
    'lease-accepts-without-promise',
    'An acceptor that accepts a ballot does not promise it.',
    ['PL5'],
    acceptWithoutPromisingMutation,
  ),
  defineMutant(
    'lease-ignores-current-holder',
    'A proposer sends Propose even though a majority has accepted another node.',
    ['PL1', 'PL7'],
    ignoresOtherOwner,
  ),
  defineMutant(
    'lease-majority-off-by-one',
    'A proposer acquires the lease with one acceptance fewer than a majority.',
    ['PL7'],
    majorityOffByOne,
  ),
  defineMutant(
    'lease-held-after-expiry',
    'The holder keeps the lease after its timer expires.',
    ['PL1', 'PL3'],
    keepsExpiredLease,
  ),
  defineMutant(
    'lease-forgets-promise',
    'An acceptor forgets its promise when the accepted proposal expires.',
    ['PL5'],
    forgetsPromise,
  ),
  defineMutant(
    'lease-expires-early',
    'An acceptor keeps a lease for only half its duration.',
    ['PL5'],
    expiresEarly,
  ),
];
