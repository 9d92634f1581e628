/**
 * Migrates a scenario from format version 1 to 2. Values whose default changed are written
 * explicitly, so that old documents keep their meaning. Everything else is copied unchanged and
 * validated afterward.
 */
import type { Json } from '../../engine/protocol';
import type { JsonObject } from '../copyAsPlainJson';
import { isJsonObject } from '../copyAsPlainJson';

/**
 * In version 1, all unlisted nodes, including servers and users, formed an implicit partition
 * group.
 */
function addRestGroup(groups: readonly Json[]): readonly Json[] {
  const hasRest = groups.some((group) => Array.isArray(group) && group.includes('rest'));
  return hasRest ? groups : [...groups, ['rest']];
}

function migrateCommand(old: Json): Json {
  if (!isJsonObject(old)) return old;
  if (old['do'] === 'crash') return { ...old, how: 'power' };
  const { groups } = old;
  if (old['do'] === 'partition' && Array.isArray(groups)) {
    return { ...old, groups: addRestGroup(groups as readonly Json[]) };
  }
  return old;
}

/** The longest lock-delay that Consul honors. */
const MAX_LOCK_DELAY_MS = 60_000;

/**
 * In version 1, a client that was denied the lock retried after a third of the lock-delay, but no
 * sooner than a thirtieth of the TTL.
 */
function getConsulRetryParams({ lockDelayMs = 15_000, ttlMs = 15_000 }: JsonObject): JsonObject {
  if (typeof lockDelayMs !== 'number' || typeof ttlMs !== 'number') return {};
  const us = Math.floor(Math.max(lockDelayMs / 3, ttlMs / 30) * 1000);
  return { retryMs: Math.max(1, us / 1000) };
}

function migrateConsulParams(params: JsonObject): JsonObject {
  const { lockDelayMs } = params;
  const isLonger = typeof lockDelayMs === 'number' && lockDelayMs > MAX_LOCK_DELAY_MS;
  return {
    preVote: false,
    electionTimeoutMs: [1000, 2000],
    heartbeatMs: 100,
    careful: true,
    ...getConsulRetryParams(params),
    ...params,
    ...(isLonger && { lockDelayMs: MAX_LOCK_DELAY_MS }),
  };
}

/** In version 1, a disconnected leader stopped leading unless `obeyDisconnected` was false. */
function migrateZooKeeperParams({ obeyDisconnected = true, ...params }: JsonObject): JsonObject {
  return { ...params, careful: obeyDisconnected };
}

/**
 * Functions, by algorithm ID, that write the version 1 value of each parameter whose default has
 * changed.
 */
const PARAM_MIGRATIONS: { readonly [algorithm: string]: (params: JsonObject) => JsonObject } = {
  etcd: (params) => ({ preVote: false, careful: true, checkKey: true, ...params }),
  consul: migrateConsulParams,
  zookeeper: migrateZooKeeperParams,
};

function migrateParams(document: JsonObject): JsonObject {
  const { algorithm, params = {} } = document;
  const hasMigration = typeof algorithm === 'string' && Object.hasOwn(PARAM_MIGRATIONS, algorithm);
  if (!hasMigration || !isJsonObject(params)) return document;
  return { ...document, params: PARAM_MIGRATIONS[algorithm]?.(params) ?? params };
}

export function migrateFormatV1ToV2(old: JsonObject): JsonObject {
  const document = migrateParams(old);
  const { commands } = document;
  if (!Array.isArray(commands)) return document;
  return { ...document, commands: (commands as readonly Json[]).map(migrateCommand) };
}
