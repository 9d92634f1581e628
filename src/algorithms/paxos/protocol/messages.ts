/**
 * Message schemas of single-decree Paxos and Multi-Paxos. The field `b` is always a ballot number.
 * Field order matters, because messages are hashed field by field.
 */
import type { ElectionMessages } from '../../../engine/protocol';
import { idOrNull, textOrNull } from '../../../lib/nullableMessageFields';

/** `b` is the rejected ballot, and `maxBal` is the ballot that the acceptor has promised. */
const NACK = { b: 'int', maxBal: 'int' } as const;

export const SINGLE_DECREE_MESSAGE_SCHEMAS = {
  Prepare: { b: 'int' },
  /**
   * `vBal` is the highest ballot that the acceptor has accepted, and `vVal` is that ballot's value.
   * They are 0 and null if it has accepted nothing.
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
  /**
   * `slots` lists the values that the acceptor has accepted, starting at the slot that the Prepare
   * asked for.
   */
  Promise: { b: 'int', slots: { list: { slot: 'int', bal: 'int', command: textOrNull } } },
  Accept: { b: 'int', ...VALUE },
  Accepted: { b: 'int', slot: 'int' },
  Nack: NACK,
  Chosen: { b: 'int', ...VALUE },
  /** The sender knows the chosen value of every slot up to and including `chosen`. */
  Heartbeat: { b: 'int', chosen: 'int' },
  HeartbeatReply: { b: 'int', chosen: 'int' },
} as const;

/**
 * The messages that count as election traffic. Both phases count, because the value being chosen is
 * the leader's ID.
 */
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

/**
 * The messages that count as election traffic. Only phase 1 elects the leader; phase 2 replicates
 * commands.
 */
export const MULTI_PAXOS_ELECTION_MESSAGES: ElectionMessages<
  keyof typeof MULTI_PAXOS_MESSAGE_SCHEMAS
> = {
  Prepare: 'always',
  Promise: 'always',
  Nack: 'reply',
};
