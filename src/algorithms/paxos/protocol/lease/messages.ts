/**
 * PaxosLease message schemas. Field order matters, because messages are hashed field by field. The
 * `extends` flag marks a lease extension and does not affect the protocol logic.
 */
import type { AnyMessage, ElectionMessages } from '../../../../engine/protocol';
import { idOrNull, intOrNull } from '../../../../lib/nullableMessageFields';
import { NACK } from '../messages';

export const MESSAGES = {
  Prepare: { b: 'int', extends: 'bool' },
  /**
   * `accepted` and `owner` are the ballot and owner of the accepted proposal, or null if there is
   * none.
   */
  PrepareReply: { b: 'int', accepted: intOrNull, owner: idOrNull, extends: 'bool' },
  /** `forUs` is the lease duration T. */
  Propose: { b: 'int', owner: 'id', forUs: 'int', extends: 'bool' },
  ProposeReply: { b: 'int', extends: 'bool' },
  Nack: NACK,
  Release: { b: 'int' },
  /**
   * Announces the leaseholder. `first` is the ballot that acquired the lease, and `forUs` is the
   * lease time left at sending.
   */
  Learn: { b: 'int', first: 'int', forUs: 'int' },
} as const;

const isAcquiring = (message: AnyMessage): boolean => message['extends'] === false;

/** The messages that count as election traffic. Messages that only extend a lease are excluded. */
export const electionMessages: ElectionMessages<keyof typeof MESSAGES> = {
  Prepare: isAcquiring,
  PrepareReply: isAcquiring,
  Propose: isAcquiring,
  ProposeReply: isAcquiring,
  Nack: 'reply',
  Learn: ({ b, first }) => b === first,
};
