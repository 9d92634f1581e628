/** Schemas of the messages between Consul clients and servers, with fields in hash order. */
import type { ElectionMessages } from '../../../engine/protocol';
import { idOrNull, intOrNull } from '../../../lib/orNull';

/** Shared by the requests that renew or destroy a session and that acquire or release the lock. */
const OF_SESSION = { number: 'int', session: 'int' } as const;

/** Messages that servers receive. */
export const TO_SERVERS = {
  SessionCreate: { number: 'int', ttl: 'int', behavior: 'text' },
  SessionRenew: OF_SESSION,
  SessionDestroy: OF_SESSION,
  Acquire: OF_SESSION,
  Release: OF_SESSION,
  /**
   * Answered when the key changes after `index`, or when `wait` elapses. Index 0 is answered
   * immediately.
   */
  Query: { number: 'int', index: 'int', wait: 'int' },
} as const;

/** `done` is false if the request failed, for example because the session no longer exists. */
const DONE = { ...OF_SESSION, done: 'bool' } as const;
/**
 * `lockedAt` is the index at which the lock was acquired, and `modifyIndex` is the index of the
 * key's last change.
 */
const KEY = { lockIndex: 'int', lockedAt: 'int', modifyIndex: 'int' } as const;

/** Messages that clients receive. */
export const TO_CLIENTS = {
  SessionCreateReply: DONE,
  SessionRenewReply: DONE,
  SessionDestroyReply: DONE,
  AcquireReply: { ...DONE, ...KEY },
  ReleaseReply: DONE,
  /** The current state of the key. `session` is null if the lock is free. */
  QueryReply: { number: 'int', session: intOrNull, holder: idOrNull, ...KEY },
  NotLeader: { number: 'int', leader: idOrNull },
  /** The server process has crashed, and its operating system closes the connection. */
  Closed: {},
} as const;

/**
 * Messages counted as election traffic. A `QueryReply` counts only if a key change caused it, not a
 * poll or a query timeout.
 */
export const ELECTION_MESSAGES: ElectionMessages<
  keyof typeof TO_SERVERS | keyof typeof TO_CLIENTS
> = {
  Acquire: 'always',
  AcquireReply: 'always',
  QueryReply: (_message, { event, message }) => event.kind !== 'timer' && message?.type !== 'Query',
};
