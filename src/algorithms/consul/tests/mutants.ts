/**
 * Mutants of Consul. Each injects one bug in the handling of sessions, lock-delays or fencing
 * tokens.
 */
import type { Algorithm } from '../../../engine/protocol';
import type { ClientState, ServerState } from '../protocol/types';
import type { Mutant } from '../../../fuzz/mutation/types';
import { castLayerState, wrapMessageHandler } from '../../../fuzz/mutation/mutationHelpers';
import type { LayerMutation } from '../../../fuzz/mutation/mutationHelpers';
import { createMutantFactory } from '../../../fuzz/mutation/mutantFactories';

const defineClientMutant = createMutantFactory('consul');

/** Defines a mutant that changes the servers instead of the clients. */
function defineServerMutant(
  id: string,
  breaks: string,
  noticedBy: readonly string[],
  change: LayerMutation,
): Mutant {
  return {
    id,
    of: 'consul',
    breaks,
    detectedBy: noticedBy,
    runWithBug: (algorithm, play) => play(withServers(algorithm, change)),
  };
}

function withServers(algorithm: Algorithm, change: LayerMutation): Algorithm {
  const { replica } = algorithm.kinds;
  const part = replica?.parts['store'];
  if (replica === undefined || part === undefined)
    throw new Error('The server node kind was not found');
  const parts = { ...replica.parts, store: change(part) };
  return { ...algorithm, kinds: { ...algorithm.kinds, replica: { ...replica, parts } } };
}

const skipsLockDelay = wrapMessageHandler('Acquire', (handle) => (state, m, ctx) => {
  castLayerState<ServerState>(state).freeAt = null;
  handle(state, m, ctx);
});

const expiresAfterOneTtl = wrapMessageHandler('SessionRenew', (handle) => (state, m, ctx) => {
  handle(state, m, ctx);
  const s = castLayerState<ServerState>(state);
  const { session } = m as { readonly session: number };
  const { ttlUs } = ctx.params as { readonly ttlUs: number };
  s.timers = s.timers.map((one) =>
    one.session === session && !one.ending ? { ...one, endUs: ctx.now + ttlUs } : one,
  );
  if (s.timers.some((one) => one.session === session && !one.ending)) {
    ctx.setTimer('session', ttlUs, String(session));
  }
});

/** Each server writes its local time into the key, so the databases diverge. */
const writesLocalTime: LayerMutation = (part) => {
  const apply = part.ups?.['apply'];
  if (apply === undefined) throw new Error('The apply handler was not found');
  return {
    ...part,
    ups: {
      ...part.ups,
      apply: (state, entry, ctx) => {
        apply(state, entry, ctx);
        const s = castLayerState<ServerState>(state);
        const { key } = s.database;
        if (key !== null) s.database = { ...s.database, key: { ...key, createIndex: ctx.now } };
      },
    },
  };
};

const resetsLockIndex: LayerMutation = (part) => {
  const apply = part.ups?.['apply'];
  if (apply === undefined) throw new Error('The apply handler was not found');
  return {
    ...part,
    ups: {
      ...part.ups,
      apply: (state, entry, ctx) => {
        const s = castLayerState<ServerState>(state);
        const { key } = s.database;
        if (key !== null && key.session === null && key.lockIndex > 0) {
          const resetKey = { ...key, lockIndex: 0 };
          s.database = { ...s.database, key: resetKey };
        }
        apply(state, entry, ctx);
      },
    },
  };
};

/** The client trusts its session for twice the TTL, which is as long as the servers keep it. */
const trustsSessionForTwoTtls: LayerMutation = (part) =>
  ['SessionRenewReply', 'SessionCreateReply'].reduce((changed, type) => {
    const late = wrapMessageHandler(type, (handle) => (state, m, ctx) => {
      const s = castLayerState<ClientState>(state);
      const { ttlUs } = ctx.params as { readonly ttlUs: number };
      handle(state, m, ctx);
      if (s.sessionEnd === null || s.session === null) return;
      if ((m as { readonly done: boolean }).done) s.sessionEnd = ctx.now + 2 * ttlUs;
    });
    return late(changed);
  }, part);

/**
 * The number of random seeds to try per mutant. It is lower than usual, because simulating a Raft
 * cluster and its clients is slow.
 */
export const seeds = 60;

export const mutants: readonly Mutant[] = [
  defineServerMutant(
    'consul-no-lock-delay',
    'The lock is available immediately after its session is invalidated.',
    ['K3'],
    skipsLockDelay,
  ),
  defineServerMutant(
    'consul-expires-after-one-ttl',
    'A server expires a session after one TTL instead of two.',
    ['K2'],
    expiresAfterOneTtl,
  ),
  defineServerMutant(
    'consul-stores-local-time',
    'Each server writes its local time into the key.',
    ['K1'],
    writesLocalTime,
  ),
  defineServerMutant(
    'consul-resets-lock-index',
    'The LockIndex restarts whenever the lock is freed.',
    ['K4'],
    resetsLockIndex,
  ),
  defineClientMutant(
    'consul-client-ttl-doubled',
    'A client treats its session as valid for two TTLs, as the servers do.',
    ['K5'],
    trustsSessionForTwoTtls,
  ),
];
