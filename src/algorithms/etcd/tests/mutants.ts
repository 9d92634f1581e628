/**
 * Mutants of etcd. Each injects one bug in the lessor, the election queue, guarded writes or
 * sessions.
 */
import type { Algorithm, ProtocolLayer } from '../../../engine/protocol';
import type { ClientState, Command, Params, ServerState } from '../protocol/types';
import type { Mutant } from '../../../fuzz/mutation/types';
import {
  castLayerState,
  overrideHandlerContext,
  wrapMessageHandler,
  wrapTimerHandler,
  withMutatedLayer,
} from '../../../fuzz/mutation/mutationHelpers';
import type { LayerMutation } from '../../../fuzz/mutation/mutationHelpers';
import { applyAlgorithmVariant } from '../../../engine/algorithmVariants';
import { createMutantFactory } from '../../../fuzz/mutation/mutantFactories';

const defineClientMutant = createMutantFactory('etcd');

/** Returns the algorithm with the servers' store layer changed. */
function withStore(algorithm: Algorithm, change: LayerMutation): Algorithm {
  const { kinds } = algorithm;
  const kind = kinds['replica'];
  const part = kind?.parts['store'];
  if (kind === undefined || part === undefined)
    throw new Error('The etcd server layer was not found');
  const replica = { ...kind, parts: { ...kind.parts, store: change(part) } };
  return { ...algorithm, kinds: { ...kinds, replica } };
}

function defineServerMutant(
  id: string,
  breaks: string,
  noticedBy: readonly string[],
  change: LayerMutation,
): Mutant {
  return {
    id,
    of: 'etcd',
    breaks,
    detectedBy: noticedBy,
    runWithBug: (algorithm, play) => play(withStore(algorithm, change)),
  };
}

function defineSingleKeyServerMutant(
  id: string,
  breaks: string,
  detectedBy: readonly string[],
  change: LayerMutation,
): Mutant {
  const runWithBug: Mutant['runWithBug'] = (algorithm, play) => {
    const { kinds } = withStore(applyAlgorithmVariant(algorithm, 'single-key'), change);
    const variants = { 'single-key': { ...algorithm.variants?.['single-key'], kinds } };
    return play({ ...algorithm, variants });
  };
  return { id, of: 'etcd', breaks, detectedBy, runWithBug };
}

/** Wraps the handler that applies each log entry on a server. */
function onApply(
  change: (
    handle: NonNullable<ProtocolLayer['ups']>[string],
  ) => NonNullable<ProtocolLayer['ups']>[string],
): LayerMutation {
  return (part) => {
    const handle = part.ups?.['apply'];
    if (handle === undefined) throw new Error('The apply handler was not found');
    return { ...part, ups: { ...part.ups, apply: change(handle) } };
  };
}

/**
 * Injected bug: leases expire a third of the TTL early. Much shorter leases would prevent any
 * election, and runs would only stall.
 */
const expiresLeasesEarly = wrapTimerHandler('expiry', (handle) => (state, ctx, key) => {
  const { ttlUs } = ctx.params as Params;
  handle(state, overrideHandlerContext(ctx, { now: ctx.now + Math.floor(ttlUs / 3) }), key);
});

const keepsKeys = onApply((handle) => (state, entry, ctx) => {
  const s = castLayerState<ServerState>(state);
  const previousKeys = s.database.keys;
  handle(state, entry, ctx);
  const { database } = castLayerState<ServerState>(state);
  if (database.leases.length > 0 && database.keys.length < previousKeys.length) {
    castLayerState<ServerState>(state).database = { ...database, keys: previousKeys };
  }
});

/** Server s2 numbers revisions differently, so the same log yields different databases. */
const divergesRevisions = onApply((handle) => (state, entry, ctx) => {
  handle(state, entry, ctx);
  const s = castLayerState<ServerState>(state);
  if (ctx.self === 's2') s.database = { ...s.database, revision: s.database.revision + 1 };
});

const reversesKeyOrder = onApply((handle) => (state, entry, ctx) => {
  handle(state, entry, ctx);
  const s = castLayerState<ServerState>(state);
  s.database = { ...s.database, keys: s.database.keys.slice().reverse() };
});

const acceptsAllGuardedWrites = onApply((handle) => (state, entry, ctx) => {
  handle(
    state,
    entry,
    overrideHandlerContext(ctx, {
      send: (to, message) => {
        const reply = message as { readonly type: string; readonly done?: boolean };
        ctx.send(to, (reply.done === false ? { ...reply, done: true } : message) as typeof message);
      },
    }),
  );
});

/** The transaction sees no key, so it always puts one. */
const putsWithoutComparison = onApply((handle) => (state, entry, ctx) => {
  const s = castLayerState<ServerState>(state);
  const command = JSON.parse(String(entry['command'])) as Command | null;
  if (command?.op === 'txn' && s.database.leases.some(({ lease }) => lease === command.lease))
    s.database = { ...s.database, keys: [] };
  handle(state, entry, ctx);
});

/** A restarted candidate takes the key of its previous run for its own. */
const comparesName = wrapMessageHandler('TxnReply', (handle) => (state, m, ctx) => {
  const { lease } = castLayerState<ClientState>(state);
  handle(state, (m as { value?: string }).value === ctx.self ? { ...m, lease } : m, ctx);
});

const leadsWithoutRange = wrapMessageHandler('Deleted', (handle) => (state, m, ctx) => {
  const s = castLayerState<ClientState>(state);
  if (s.before === null || s.awaited !== null) return handle(state, m, ctx);
  s.role = 'leader';
  ctx.becomes('leader', 'first');
  ctx.believes(ctx.self, s.rev);
});

/**
 * Makes clients write whenever they receive a `Leader` message. Otherwise the writes that require
 * leadership are rarely tested.
 */
const proclaimsOnEveryNotification: LayerMutation = (part) =>
  wrapMessageHandler('Leader', (handle) => (state, m, ctx) => {
    handle(state, m, ctx);
    part.actions?.['campaign']?.(state, 'news', ctx);
  })(part);

/** The client treats its own key as present, regardless of the RangeReply. */
const ignoresMissingKey = wrapMessageHandler(
  'RangeReply',
  (handle) => (state, m, ctx) => handle(state, { ...m, mine: true }, ctx),
);

/** The leader resigns on every keep-alive reply but keeps leading until the server answers. */
const leadsWhileResigning: LayerMutation = (part) =>
  wrapMessageHandler('LeaseKeepAliveReply', (handle) => (state, m, ctx) => {
    handle(state, m, ctx);
    const s = castLayerState<ClientState>(state);
    if (s.role !== 'leader' || s.awaited !== null) return;
    part.actions?.['resign']?.(state, null, ctx);
    s.role = 'leader';
    ctx.becomes('leader', 'first');
    ctx.believes(ctx.self, s.rev);
  })(part);

const ignoresLeaseExpiry = wrapTimerHandler('leaseEnd', () => () => undefined);

/**
 * The number of random seeds to try per mutant. It is lower than usual, because simulating a Raft
 * cluster and its clients is slow.
 */
export const seeds = 60;

export const mutants: readonly Mutant[] = [
  defineServerMutant(
    'etcd-expires-early',
    'Leases expire after two thirds of their TTL.',
    ['K2'],
    expiresLeasesEarly,
  ),
  defineServerMutant(
    'etcd-keeps-keys',
    'A revoked lease leaves its keys behind.',
    ['K1'],
    keepsKeys,
  ),
  defineServerMutant(
    'etcd-revisions-diverge',
    'One server numbers revisions differently from the others.',
    ['K1'],
    divergesRevisions,
  ),
  defineServerMutant(
    'etcd-key-order-reversed',
    'The newest key comes first.',
    ['K1', 'K3'],
    reversesKeyOrder,
  ),
  {
    id: 'etcd-ignores-write-guard',
    of: 'etcd',
    breaks: 'Guarded writes are always accepted.',
    detectedBy: ['K4'],
    runWithBug: (algorithm, play) =>
      play(
        withMutatedLayer(
          withStore(algorithm, acceptsAllGuardedWrites),
          proclaimsOnEveryNotification,
        ),
      ),
  },
  defineClientMutant(
    'etcd-no-recheck-after-watch',
    'A candidate assumes leadership as soon as its watch fires.',
    ['K9'],
    leadsWithoutRange,
  ),
  defineClientMutant(
    'etcd-ignores-missing-key',
    'A candidate becomes the leader even after finding that its key is gone.',
    ['K5'],
    ignoresMissingKey,
  ),
  defineClientMutant(
    'etcd-leads-while-resigning',
    'A resigning leader keeps acting as leader until the reply arrives.',
    ['K7'],
    leadsWhileResigning,
  ),
  defineClientMutant(
    'etcd-ignores-lease-expiry',
    'A leader ignores the expiry of its lease.',
    ['K8'],
    ignoresLeaseExpiry,
  ),
  defineSingleKeyServerMutant(
    'etcd-put-without-comparison',
    'The key “leader” is written without checking that it does not exist.',
    ['K10'],
    putsWithoutComparison,
  ),
  defineClientMutant(
    'etcd-compares-name',
    'A candidate leads if the key has its name, even with an earlier lease.',
    ['K11'],
    comparesName,
    ['single-key'],
  ),
];
