/**
 * Consul's replicated state machine: pure functions that apply a command to the database. Based on
 * hashicorp/consul agent/consul/state/kvs.go and session.go.
 */
import type { Command, Database, LockKey } from './types';

export const EMPTY: Database = {
  index: 0,
  lastSession: 0,
  sessions: [],
  key: null,
  modifyIndex: 0,
};

/** Default field values for a key that does not exist. */
export const NO_KEY: LockKey = {
  session: null,
  holder: null,
  lockIndex: 0,
  lockedAt: 0,
  createIndex: 0,
};

/** The result of applying a command. `lost` is true if the session that held the lock ended. */
export interface Outcome {
  readonly database: Database;
  /** The session that the reply refers to. */
  readonly session: number;
  readonly done: boolean;
  readonly lost: boolean;
}

function outcome(database: Database, session: number, done: boolean): Outcome {
  return { database, session, done, lost: false };
}

export function applied(database: Database, command: Command): Outcome {
  switch (command.op) {
    case 'create': {
      const session = database.lastSession + 1;
      const { ttlUs, behavior, from: client } = command;
      const sessions = [...database.sessions, { session, client, ttlUs, behavior }];
      const index = database.index + 1;
      return outcome({ ...database, index, lastSession: session, sessions }, session, true);
    }
    case 'acquire':
      return acquired(database, command.session);
    case 'release':
      return released(database, command.session);
    case 'destroy':
      return without(database, [command.session]);
    case 'expire':
      return without(database, command.sessions);
  }
}

/**
 * Acquiring a free lock increments the LockIndex, and re-acquiring it does not. Fails if another
 * session holds the lock or the session does not exist.
 */
function acquired(database: Database, session: number): Outcome {
  const owner = database.sessions.find((one) => one.session === session);
  const { key } = database;
  if (owner === undefined) return outcome(database, session, false);
  if (key?.session === session) {
    // Re-acquiring rewrites the value, which counts as a change to the key.
    const index = database.index + 1;
    return outcome({ ...database, index, modifyIndex: index }, session, true);
  }
  if (key !== null && key.session !== null) return outcome(database, session, false);
  const index = database.index + 1;
  const held: LockKey = {
    session,
    holder: owner.client,
    lockIndex: (key?.lockIndex ?? 0) + 1,
    lockedAt: index,
    createIndex: key?.createIndex ?? index,
  };
  return outcome({ ...database, index, key: held, modifyIndex: index }, session, true);
}

/** Only the holding session can release the lock. The LockIndex is unchanged. */
function released(database: Database, session: number): Outcome {
  const { key } = database;
  if (key === null || key.session !== session) return outcome(database, session, false);
  const index = database.index + 1;
  const free: LockKey = { ...key, session: null, holder: null };
  return outcome({ ...database, index, key: free, modifyIndex: index }, session, true);
}

/**
 * If one of the sessions holds the lock, its `behavior` decides whether the lock is released or the
 * key is deleted.
 */
function without(database: Database, gone: readonly number[]): Outcome {
  const session = gone[0] ?? 0;
  const ended = database.sessions.filter((one) => gone.includes(one.session));
  if (ended.length === 0) return outcome(database, session, false);
  const index = database.index + 1;
  const sessions = database.sessions.filter((one) => !gone.includes(one.session));
  const { key } = database;
  const of = ended.find((one) => one.session === key?.session);
  if (key === null || of === undefined) {
    return outcome({ ...database, index, sessions }, session, true);
  }
  const left: LockKey | null =
    of.behavior === 'delete' ? null : { ...key, session: null, holder: null };
  const changed = { ...database, index, sessions, key: left, modifyIndex: index };
  return { database: changed, session, done: true, lost: true };
}
