/**
 * From format version 1 to 2: what version 2 would read otherwise is written out, so that old documents keep their
 * meaning. Everything else stays, sense or not: it is checked afterwards.
 */
import type { Json } from '../engine/protocol';
import type { JsonObject } from './plain';
import { isJsonObject } from './plain';

/** A group that was not written stood for all the others, servers and users included. */
function withRest(groups: readonly Json[]): readonly Json[] {
  const isWritten = groups.some((group) => Array.isArray(group) && group.includes('rest'));
  return isWritten ? groups : [...groups, ['rest']];
}

function command(old: Json): Json {
  if (!isJsonObject(old)) return old;
  if (old['do'] === 'crash') return { ...old, how: 'power' };
  const { groups } = old;
  if (old['do'] === 'partition' && Array.isArray(groups)) {
    return { ...old, groups: withRest(groups as readonly Json[]) };
  }
  return old;
}

// ------------------------------------------------------------------------------- parameters

/** The longest lock-delay that Consul keeps to. */
const LOCK_DELAY_MAX_MS = 60_000;

/** Who was refused the lock tried again after a third of the lock-delay, or at least a thirtieth of the TTL. */
function consulRetry({ lockDelayMs = 15_000, ttlMs = 15_000 }: JsonObject): JsonObject {
  if (typeof lockDelayMs !== 'number' || typeof ttlMs !== 'number') return {};
  const us = Math.floor(Math.max(lockDelayMs / 3, ttlMs / 30) * 1000);
  return { retryMs: Math.max(1, us / 1000) };
}

function consul(params: JsonObject): JsonObject {
  const { lockDelayMs } = params;
  const isLonger = typeof lockDelayMs === 'number' && lockDelayMs > LOCK_DELAY_MAX_MS;
  return {
    preVote: false,
    electionTimeoutMs: [1000, 2000],
    heartbeatMs: 100,
    careful: true,
    ...consulRetry(params),
    ...params,
    ...(isLonger && { lockDelayMs: LOCK_DELAY_MAX_MS }),
  };
}

/** A leader stopped when it was disconnected, unless this was off. */
function zookeeper({ obeyDisconnected = true, ...params }: JsonObject): JsonObject {
  return { ...params, careful: obeyDisconnected };
}

/** By algorithm: the parameters of an old document with those written out that had another default. */
const PARAMS: { readonly [algorithm: string]: (params: JsonObject) => JsonObject } = {
  etcd: (params) => ({ preVote: false, careful: true, checkKey: true, ...params }),
  consul,
  zookeeper,
};

function withParams(document: JsonObject): JsonObject {
  const { algorithm, params = {} } = document;
  const change = typeof algorithm === 'string' && Object.hasOwn(PARAMS, algorithm);
  if (!change || !isJsonObject(params)) return document;
  return { ...document, params: PARAMS[algorithm]?.(params) ?? params };
}

export function fromVersion1(old: JsonObject): JsonObject {
  const document = withParams(old);
  const { commands } = document;
  if (!Array.isArray(commands)) return document;
  return { ...document, commands: (commands as readonly Json[]).map(command) };
}
