/**
 * Message schemas for replicas and clients. Fields are listed in the order in which they are
 * hashed.
 */
import type { ElectionMessages } from '../../../engine/protocol';
import { idOrNull, intOrNull } from '../../../lib/nullableMessageFields';

const DATABASE_FIELDS = {
  epoch: 'int',
  lastSession: 'int',
  sessions: { list: { session: 'int', client: 'id' } },
  generation: 'int',
  holder: intOrNull,
  delayed: 'bool',
  primary: idOrNull,
  writtenBy: 'int',
} as const;

const CALL_FIELDS = { session: 'int', epoch: 'int' } as const;
/**
 * Fields of a client request that includes the lock's generation number as proof that the client
 * holds the lock.
 */
const SEQUENCED_CALL_FIELDS = { ...CALL_FIELDS, generation: 'int' } as const;

/** Messages from a client to a replica. */
export const REQUESTS = {
  WHO_IS_MASTER: { number: 'int' },
  OPEN: { number: 'int' },
  KEEPALIVE: { ...CALL_FIELDS, number: 'int', acks: { list: 'text' } },
  ACQUIRE: CALL_FIELDS,
  SET_CONTENTS: SEQUENCED_CALL_FIELDS,
  RELEASE: SEQUENCED_CALL_FIELDS,
} as const;

/** Messages between replicas. */
export const PEER_MESSAGES = {
  VOTE_REQ: { ballot: 'int', candidate: 'id', leaseLen: 'int' },
  /** A vote carries the voter's durable state, so that the new master learns every committed write. */
  VOTE: {
    ballot: 'int',
    granted: 'bool',
    promised: 'int',
    writtenIn: 'int',
    version: 'int',
    ...DATABASE_FIELDS,
  },
  RENEW: { ballot: 'int', round: 'int', leaseLen: 'int' },
  /**
   * `promised` is the sender's highest promised ballot. If it exceeds the master's ballot, the
   * sender rejects that master's writes.
   */
  RENEW_ACK: { ballot: 'int', round: 'int', version: 'int', promised: 'int' },
  WRITE: { ballot: 'int', version: 'int', ...DATABASE_FIELDS },
  WRITE_ACK: { ballot: 'int', version: 'int' },
} as const;

/** Messages from a replica to a client. */
export const REPLIES = {
  /**
   * `number` is the number of the request being answered. It is null for lock and file requests,
   * which are not numbered.
   */
  MASTER: { master: idOrNull, number: intOrNull },
  OPENED: { number: 'int', session: 'int', epoch: 'int', leaseLen: 'int' },
  /** `held` is how long the master delayed this reply, measured on the master's clock. */
  KEEPALIVE_REPLY: {
    number: 'int',
    leaseLen: 'int',
    held: 'int',
    events: { list: 'text' },
    primary: idOrNull,
  },
  WRONG_EPOCH: { epoch: 'int' },
  SESSION_EXPIRED: { session: 'int' },
  /**
   * The reply to ACQUIRE. `generation` is null if another session holds the lock or a lock-delay is
   * active.
   */
  LOCK: { generation: intOrNull, holder: idOrNull },
  CONTENTS_SET: { generation: 'int', done: 'bool' },
} as const;

/** Messages of the master election. Replicas learn the result from `RENEW`, the master's heartbeat. */
export const electionMessages: ElectionMessages<keyof typeof PEER_MESSAGES> = {
  VOTE_REQ: 'always',
  VOTE: 'always',
};
