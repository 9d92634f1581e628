/** What replicas and clients say: the fields of each message, in hash order. */
import type { ElectionMessages } from '../../../engine/protocol';
import { idOrNull, intOrNull } from '../../../lib/orNull';

const DATABASE = {
  epoch: 'int',
  lastSession: 'int',
  sessions: { list: { session: 'int', client: 'id' } },
  generation: 'int',
  holder: intOrNull,
  delayed: 'bool',
  primary: idOrNull,
  writtenBy: 'int',
} as const;

const CALL = { session: 'int', epoch: 'int' } as const;
/** A call that carries the sequencer of the lock. */
const SEQUENCED = { ...CALL, generation: 'int' } as const;

/** What clients ask and replicas handle. */
export const TO_REPLICAS = {
  WHO_IS_MASTER: { number: 'int' },
  OPEN: { number: 'int' },
  KEEPALIVE: { ...CALL, number: 'int', acks: { list: 'text' } },
  ACQUIRE: CALL,
  SET_CONTENTS: SEQUENCED,
  RELEASE: SEQUENCED,
} as const;

/** What replicas say among themselves. */
export const AMONG_REPLICAS = {
  VOTE_REQ: { ballot: 'int', candidate: 'id', leaseLen: 'int' },
  /** Durable state goes with a vote, so that the new master knows what was written. */
  VOTE: {
    ballot: 'int',
    granted: 'bool',
    promised: 'int',
    writtenIn: 'int',
    version: 'int',
    ...DATABASE,
  },
  RENEW: { ballot: 'int', round: 'int', leaseLen: 'int' },
  /** `promised`: the highest ballot; above the master's, it takes no writes of it. */
  RENEW_ACK: { ballot: 'int', round: 'int', version: 'int', promised: 'int' },
  WRITE: { ballot: 'int', version: 'int', ...DATABASE },
  WRITE_ACK: { ballot: 'int', version: 'int' },
} as const;

/** What replicas answer and clients handle. */
export const TO_CLIENTS = {
  /** `number` echoes the request; null for a call on the lock or the file, which has none. */
  MASTER: { master: idOrNull, number: intOrNull },
  OPENED: { number: 'int', session: 'int', epoch: 'int', leaseLen: 'int' },
  /** `held`: how long the master sat on the request, on its clock. */
  KEEPALIVE_REPLY: {
    number: 'int',
    leaseLen: 'int',
    held: 'int',
    events: { list: 'text' },
    primary: idOrNull,
  },
  WRONG_EPOCH: { epoch: 'int' },
  SESSION_EXPIRED: { session: 'int' },
  /** The answer to ACQUIRE; generation null: somebody else has the lock, or it is in its lock-delay. */
  LOCK: { generation: intOrNull, holder: idOrNull },
  CONTENTS_SET: { generation: 'int', done: 'bool' },
} as const;

/** The election of the master. Replicas learn the result from `RENEW`, its heartbeat. */
export const ELECTION_MESSAGES: ElectionMessages<keyof typeof AMONG_REPLICAS> = {
  VOTE_REQ: 'always',
  VOTE: 'always',
};
