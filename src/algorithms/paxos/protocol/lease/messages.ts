/**
 * PaxosLease message schemas, with fields in hash order. `extends` means that the proposer is
 * extending a lease it holds. The protocol logic does not depend on that flag.
 */
import type { AnyMessage, ElectionMessages } from '../../../../engine/protocol';
import { idOrNull, intOrNull } from '../../../../lib/nullableMessageFields';

export const LEASE_MESSAGE_SCHEMAS = {
  Prepare: { b: 'int', extends: 'bool' },
  /**
   * `accepted` and `owner` are the ballot and owner of the accepted proposal, or null if there is
   * none.
   */
  PrepareReply: { b: 'int', accepted: intOrNull, owner: idOrNull, extends: 'bool' },
  /** `forUs` is the lease duration T. */
  Propose: { b: 'int', owner: 'id', forUs: 'int', extends: 'bool' },
  ProposeReply: { b: 'int', extends: 'bool' },
  /** `maxBal` is the higher ballot that the acceptor has promised. */
  Nack: { b: 'int', maxBal: 'int' },
  Release: { b: 'int' },
  /**
   * `first` is the ballot that acquired the lease. `forUs` is the lease time left when the message
   * is sent.
   */
  Learn: { b: 'int', first: 'int', forUs: 'int' },
} as const;

const isAcquiring = (message: AnyMessage): boolean => message['extends'] === false;

/** Extending a lease uses the same messages as acquiring it, and is not counted. */
export const ELECTION_MESSAGES: ElectionMessages<keyof typeof LEASE_MESSAGE_SCHEMAS> = {
  Prepare: isAcquiring,
  PrepareReply: isAcquiring,
  Propose: isAcquiring,
  ProposeReply: isAcquiring,
  Nack: 'reply',
  Learn: ({ b, first }) => b === first,
};
