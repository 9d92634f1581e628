/**
 * Chubby mutants. Each has one deliberate bug in leases, waits, lock generations or jeopardy
 * handling.
 */
import type { Algorithm, Context, MessageContext } from '../../../engine/protocol';
import type { clientOf, replicaOf } from '../properties/view';
import type { Mutant } from '../../../fuzz/mutation/types';
import {
  as,
  disguised,
  everywhere,
  forgetful,
  onMessage,
  onTimer,
} from '../../../fuzz/mutation/wrap';
import type { Change } from '../../../fuzz/mutation/wrap';
import { createMutantFactory } from '../../../fuzz/mutation/define';

type After<Of extends (...step: never) => { readonly after: object } | null> = NonNullable<
  ReturnType<Of>
>['after'];
type ReplicaState = After<typeof replicaOf>;
type ClientState = After<typeof clientOf>;

const TYPES = [
  ...['VOTE_REQ', 'VOTE', 'RENEW', 'RENEW_ACK', 'WRITE', 'WRITE_ACK', 'WHO_IS_MASTER', 'OPEN'],
  ...['KEEPALIVE', 'ACQUIRE', 'SET_CONTENTS', 'RELEASE'],
] as const;

const mutant = createMutantFactory('chubby');

/** Creates a mutant that changes the client layer instead of the replica layer. */
function clientMutant(
  id: string,
  breaks: string,
  noticedBy: readonly string[],
  change: Change,
): Mutant {
  return {
    ...{ id, of: 'chubby', breaks, noticedBy },
    exhibit: (algorithm, play) => play(withClient(algorithm, change)),
  };
}

function withClient(algorithm: Algorithm, change: Change): Algorithm {
  const { client } = algorithm.kinds;
  const part = client?.parts['client'];
  if (client === undefined || part === undefined) throw new Error('There are no clients');
  const kinds = { ...algorithm.kinds, client: { ...client, parts: { client: change(part) } } };
  return { ...algorithm, kinds };
}

const promisesTwice = onMessage('VOTE_REQ', (handle) => (state, m, ctx) => {
  const s = as<ReplicaState>(state);
  if (s.role !== 'master') Object.assign(s, { promiseUntil: null, waitUntil: null });
  handle(s, m, ctx);
});

/** Fakes the master's clock so that its lease never appears to expire. */
function timeless<C extends Context>(state: ReplicaState, ctx: C): C {
  const { role, leaseEnd } = state;
  if (role !== 'master' || leaseEnd === null || ctx.now < leaseEnd) return ctx;
  return disguised<Context>(ctx, { now: leaseEnd - 1 }) as C;
}

const servesOn: Change = (part) => {
  const messages = ['KEEPALIVE', 'ACQUIRE', 'SET_CONTENTS', 'RENEW_ACK', 'WRITE_ACK'].map((type) =>
    onMessage(
      type,
      (handle) => (s, m, ctx) => handle(s, m, timeless<MessageContext>(as<ReplicaState>(s), ctx)),
    ),
  );
  const timers = ['renew', 'hold', 'session'].map((name) =>
    onTimer(name, (handle) => (s, ctx, key) => handle(s, timeless(as<ReplicaState>(s), ctx), key)),
  );
  const sleeps = onTimer('lease', () => () => undefined);
  return [...messages, ...timers, sleeps].reduce((changed, change) => change(changed), part);
};

const sameEpoch = onTimer('takeOver', (handle) => (state, ctx, key) => {
  const s = as<ReplicaState>(state);
  const { database } = s.newest;
  s.newest = { ...s.newest, database: { ...database, epoch: Math.max(0, database.epoch - 1) } };
  handle(s, ctx, key);
});

const noDelay = onTimer('session', (handle) => (state, ctx, key) => {
  handle(state, ctx, key);
  as<ReplicaState>(state).freeAt = null;
});

const sameGeneration = onMessage('ACQUIRE', (handle) => (state, m, ctx) => {
  const s = as<ReplicaState>(state);
  const { database } = s.stable;
  if (database.holder === null && database.generation > 0) {
    s.stable.database = { ...database, generation: database.generation - 1 };
  }
  handle(s, m, ctx);
});

const evicts = onMessage('ACQUIRE', (handle) => (state, m, ctx) => {
  const s = as<ReplicaState>(state);
  s.stable.database = { ...s.stable.database, holder: null };
  handle(s, m, ctx);
});

const noJeopardy = onTimer('clientLease', (handle) => (state, ctx, key) => {
  handle(state, ctx, key);
  const { master, session, epoch } = as<ClientState>(state);
  if (master !== null && session !== null)
    ctx.send(master, { type: 'ACQUIRE', ...{ session, epoch } });
});

export const mutants: readonly Mutant[] = [
  mutant(
    'chubby-promises-twice',
    'A replica votes again before its promise expires.',
    ['C1'],
    promisesTwice,
  ),
  mutant(
    'chubby-serves-past-lease',
    'A master keeps serving after its lease expires.',
    ['C8'],
    servesOn,
  ),
  mutant('chubby-same-epoch', 'A new master reuses the old epoch.', ['M1'], sameEpoch),
  mutant(
    'chubby-no-lock-delay',
    'The lock is available as soon as its holder’s session expires.',
    ['C4'],
    noDelay,
  ),
  mutant(
    'chubby-same-generation',
    'The lock is granted again with the same generation number.',
    ['C2'],
    sameGeneration,
  ),
  mutant(
    'chubby-evicts',
    'The lock is granted to any client that requests it, even while it is held.',
    ['C2'],
    evicts,
  ),
  mutant(
    'chubby-forgets',
    'Replicas never write to disk.',
    ['M1', 'C2', 'C3', 'C1', 'liveness'],
    everywhere(TYPES, forgetful),
  ),
  clientMutant(
    'chubby-no-jeopardy',
    'A client requests the lock while in jeopardy.',
    ['C5'],
    noJeopardy,
  ),
];
