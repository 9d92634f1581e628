/**
 * Message schemas of single-decree Paxos and Multi-Paxos, with fields in hash order. `b` is always
 * a ballot.
 */
import type { ElectionMessages } from '../../../engine/protocol';
import { idOrNull, textOrNull } from '../../../lib/nullableMessageFields';

/** `b` is the rejected ballot, and `maxBal` is the ballot that the acceptor has promised. */
const NACK = { b: 'int', maxBal: 'int' } as const;

export const SINGLE_DECREE_MESSAGE_SCHEMAS = {
  Prepare: { b: 'int' },
  /**
   * `vBal` and `vVal` are the acceptor's highest accepted ballot below `b` and its value, or 0 and
   * null if none.
   */
  Promise: { b: 'int', vBal: 'int', vVal: idOrNull },
  Accept: { b: 'int', v: 'id' },
  Accepted: { b: 'int', v: 'id' },
  Nack: NACK,
  /** `b` is the ballot in which `v` was chosen. */
  Chosen: { b: 'int', v: 'id' },
} as const;

const VALUE = { slot: 'int', command: textOrNull } as const;

export const MULTI_PAXOS_MESSAGE_SCHEMAS = {
  /** Phase 1 covers slot `first` and all later slots. */
  Prepare: { b: 'int', first: 'int' },
  /** `slots` lists the acceptor's accepted values from the Prepare's `first` slot on. */
  Promise: { b: 'int', slots: { list: { slot: 'int', bal: 'int', command: textOrNull } } },
  Accept: { b: 'int', ...VALUE },
  Accepted: { b: 'int', slot: 'int' },
  Nack: NACK,
  Chosen: { b: 'int', ...VALUE },
  /** `chosen` is the last slot up to which the sender's ledger has no gap. */
  Heartbeat: { b: 'int', chosen: 'int' },
  HeartbeatReply: { b: 'int', chosen: 'int' },
} as const;

/** The value that is chosen is the leader, so both phases are the election. */
export const SINGLE_DECREE_ELECTION_MESSAGES: ElectionMessages<
  keyof typeof SINGLE_DECREE_MESSAGE_SCHEMAS
> = {
  Prepare: 'always',
  Promise: 'always',
  Accept: 'always',
  Accepted: 'always',
  Nack: 'always',
  Chosen: 'always',
};

/** Phase 1 elects the leader. Phase 2 replicates commands. */
export const MULTI_PAXOS_ELECTION_MESSAGES: ElectionMessages<
  keyof typeof MULTI_PAXOS_MESSAGE_SCHEMAS
> = {
  Prepare: 'always',
  Promise: 'always',
  Nack: 'reply',
};
