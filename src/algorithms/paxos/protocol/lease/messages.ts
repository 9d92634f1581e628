/**
 * What proposers, acceptors and learners of PaxosLease say: the fields of each message, in hash order.
 * `extends`: the sender holds the lease and wants it for longer. For the picture; nothing depends on it.
 */
import type { AnyMessage, ElectionMessages } from '../../../../engine/protocol';
import { idOrNull, intOrNull } from '../../../../lib/orNull';

export const LEASE = {
  Prepare: { b: 'int', extends: 'bool' },
  /** `accepted`, `owner`: ballot and owner of the accepted proposal; null: empty. */
  PrepareReply: { b: 'int', accepted: intOrNull, owner: idOrNull, extends: 'bool' },
  /** `forUs`: T, the timespan. */
  Propose: { b: 'int', owner: 'id', forUs: 'int', extends: 'bool' },
  ProposeReply: { b: 'int', extends: 'bool' },
  /** `maxBal`: what the acceptor has promised instead. */
  Nack: { b: 'int', maxBal: 'int' },
  Release: { b: 'int' },
  /** `first`: the ballot by which the lease was acquired; `forUs`: how much is left of it as this is sent. */
  Learn: { b: 'int', first: 'int', forUs: 'int' },
} as const;

const isAcquiring = (message: AnyMessage): boolean => message['extends'] === false;

/** Extending a lease uses the same messages as acquiring it, and is not counted. */
export const ELECTION_MESSAGES: ElectionMessages<keyof typeof LEASE> = {
  Prepare: isAcquiring,
  PrepareReply: isAcquiring,
  Propose: isAcquiring,
  ProposeReply: isAcquiring,
  Nack: 'reply',
  Learn: ({ b, first }) => b === first,
};
