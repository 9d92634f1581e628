/**
 * Mutants of etcd. Each injects one bug in the lessor, the election queue, guarded writes or
 * sessions.
 */
import type { Algorithm, Part } from '../../../engine/protocol';
import type { clientOf, paramsOf, storeOf } from '../properties/view';
import type { Mutant } from '../../../fuzz/mutation/types';
import { as, disguised, onMessage, onTimer, withPart } from '../../../fuzz/mutation/wrap';
import type { Change } from '../../../fuzz/mutation/wrap';
import { createMutantFactory } from '../../../fuzz/mutation/define';

type After<Of extends (...step: never) => { readonly after: object } | null> = NonNullable<
  ReturnType<Of>
>['after'];
type StoreState = After<typeof storeOf>;
type ClientState = After<typeof clientOf>;
type EtcdParams = ReturnType<typeof paramsOf>;

const clientMutant = createMutantFactory('etcd');

/** Returns the algorithm with the servers' store layer changed. */
function withStore(algorithm: Algorithm, change: Change): Algorithm {
  const { kinds } = algorithm;
  const kind = kinds['replica'];
  const part = kind?.parts['store'];
  if (kind === undefined || part === undefined) throw new Error('etcd has no store');
  const replica = { ...kind, parts: { ...kind.parts, store: change(part) } };
  return { ...algorithm, kinds: { ...kinds, replica } };
}

function storeMutant(
  id: string,
  breaks: string,
  noticedBy: readonly string[],
  change: Change,
): Mutant {
  return {
    ...{ id, of: 'etcd', breaks, noticedBy },
    exhibit: (algorithm, play) => play(withStore(algorithm, change)),
  };
}

/** Wraps the handler that applies each log entry on a server. */
function onApply(
  change: (handle: NonNullable<Part['ups']>[string]) => NonNullable<Part['ups']>[string],
): Change {
  return (part) => {
    const handle = part.ups?.['apply'];
    if (handle === undefined) throw new Error('There is nothing to apply');
    return { ...part, ups: { ...part.ups, apply: change(handle) } };
  };
}

/**
 * Expires leases only a third of the TTL early. If no leader could ever be elected, runs would
 * merely stall and take long.
 */
const hasty = onTimer('expiry', (handle) => (state, ctx, key) => {
  const { ttlUs } = ctx.params as EtcdParams;
  handle(state, disguised(ctx, { now: ctx.now + Math.floor(ttlUs / 3) }), key);
});

const keepsKeys = onApply((handle) => (state, entry, ctx) => {
  const s = as<StoreState>(state);
  const was = s.database.keys;
  handle(state, entry, ctx);
  const { database } = as<StoreState>(state);
  if (database.leases.length > 0 && database.keys.length < was.length) {
    as<StoreState>(state).database = { ...database, keys: was };
  }
});

/** Server s2 numbers revisions differently, so the same log yields different databases. */
const ownRevisions = onApply((handle) => (state, entry, ctx) => {
  handle(state, entry, ctx);
  const s = as<StoreState>(state);
  if (ctx.self === 's2') s.database = { ...s.database, revision: s.database.revision + 1 };
});

const reversed = onApply((handle) => (state, entry, ctx) => {
  handle(state, entry, ctx);
  const s = as<StoreState>(state);
  s.database = { ...s.database, keys: s.database.keys.slice().reverse() };
});

const unguarded = onApply((handle) => (state, entry, ctx) => {
  handle(
    state,
    entry,
    disguised(ctx, {
      send: (to, message) => {
        const said = message as { readonly type: string; readonly done?: boolean };
        ctx.send(to, (said.done === false ? { ...said, done: true } : message) as typeof message);
      },
    }),
  );
});

const notLooking = onMessage('Deleted', (handle) => (state, m, ctx) => {
  const s = as<ClientState>(state);
  if (s.before === null || s.awaited !== null) return handle(state, m, ctx);
  s.role = 'leader';
  ctx.becomes('leader', 'first');
  ctx.believes(ctx.self, s.rev);
});

/**
 * Makes clients write on every Leader message, because guarded writes are otherwise rarely
 * exercised.
 */
const writing: Change = (part) =>
  onMessage('Leader', (handle) => (state, m, ctx) => {
    handle(state, m, ctx);
    part.actions?.['campaign']?.(state, 'news', ctx);
  })(part);

/** The client treats its own key as present, regardless of the RangeReply. */
const blind = onMessage(
  'RangeReply',
  (handle) => (state, m, ctx) => handle(state, { ...m, mine: true }, ctx),
);

/** The leader resigns on every keep-alive reply but keeps leading until the server answers. */
const clinging: Change = (part) =>
  onMessage('LeaseKeepAliveReply', (handle) => (state, m, ctx) => {
    handle(state, m, ctx);
    const s = as<ClientState>(state);
    if (s.role !== 'leader' || s.awaited !== null) return;
    part.actions?.['resign']?.(state, null, ctx);
    s.role = 'leader';
    ctx.becomes('leader', 'first');
    ctx.believes(ctx.self, s.rev);
  })(part);

const neverEnds = onTimer('leaseEnd', () => () => undefined);

/** Fewer seeds than usual, because trials with a Raft cluster and its clients are slow. */
export const seeds = 60;

export const mutants: readonly Mutant[] = [
  storeMutant('etcd-hasty', 'Leases expire after two thirds of their TTL', ['K2'], hasty),
  storeMutant('etcd-keeps-keys', 'A revoked lease leaves its keys behind', ['K1'], keepsKeys),
  storeMutant(
    'etcd-own-revisions',
    'One server numbers revisions differently from the others',
    ['K1'],
    ownRevisions,
  ),
  storeMutant('etcd-reversed', 'The newest key comes first', ['K1', 'K3'], reversed),
  {
    ...{ id: 'etcd-unguarded', of: 'etcd', breaks: 'Guarded writes are always accepted' },
    noticedBy: ['K4'],
    exhibit: (algorithm, play) => play(withPart(withStore(algorithm, unguarded), writing)),
  },
  clientMutant(
    'etcd-not-looking',
    'A candidate assumes leadership as soon as its watch fires',
    ['K9'],
    notLooking,
  ),
  clientMutant(
    'etcd-blind',
    'A candidate becomes the leader even after finding that its key is gone',
    ['K5'],
    blind,
  ),
  clientMutant(
    'etcd-clinging',
    'A resigning leader keeps acting as leader until the reply arrives',
    ['K7'],
    clinging,
  ),
  clientMutant('etcd-never-ends', 'A leader ignores the expiry of its lease', ['K8'], neverEnds),
];
