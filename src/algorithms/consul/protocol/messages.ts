/** What clients and servers say: the fields of each message, in hash order. */
import type { ElectionMessages } from '../../../engine/protocol';
import { idOrNull, intOrNull } from '../../../lib/orNull';

/** A request in the name of a session: renew it, destroy it, acquire or release with it. */
const OF_SESSION = { number: 'int', session: 'int' } as const;

/** What servers handle. */
export const TO_SERVERS = {
  SessionCreate: { number: 'int', ttl: 'int', behavior: 'text' },
  SessionRenew: OF_SESSION,
  SessionDestroy: OF_SESSION,
  Acquire: OF_SESSION,
  Release: OF_SESSION,
  /** Answered once the key has changed after `index`, or after `wait`; index 0: at once. */
  Query: { number: 'int', index: 'int', wait: 'int' },
} as const;

/** `done` false: there is no such session any more. */
const DONE = { ...OF_SESSION, done: 'bool' } as const;
/** `lockedAt`: the index at which the lock was taken; `modifyIndex`: that of the key's last change. */
const KEY = { lockIndex: 'int', lockedAt: 'int', modifyIndex: 'int' } as const;

/** What clients handle. */
export const TO_CLIENTS = {
  SessionCreateReply: DONE,
  SessionRenewReply: DONE,
  SessionDestroyReply: DONE,
  AcquireReply: { ...DONE, ...KEY },
  ReleaseReply: DONE,
  /** The key as it stands; `session` null: nobody holds it. */
  QueryReply: { number: 'int', session: intOrNull, holder: idOrNull, ...KEY },
  NotLeader: { number: 'int', leader: idOrNull },
  /** The process of a server has ended: its machine closes the connection. */
  Closed: {},
} as const;

/** A `QueryReply` counts if a change of the key causes it, not if it answers a poll or a query that timed out. */
export const ELECTION_MESSAGES: ElectionMessages<
  keyof typeof TO_SERVERS | keyof typeof TO_CLIENTS
> = {
  Acquire: 'always',
  AcquireReply: 'always',
  QueryReply: (_message, { event, message }) => event.kind !== 'timer' && message?.type !== 'Query',
};
