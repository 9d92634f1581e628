/** What proposers, acceptors and learners say: the fields of each message, in hash order. `b` is a ballot. */
import type { ElectionMessages } from '../../../engine/protocol';
import { idOrNull, textOrNull } from '../../../lib/orNull';

/** `b`: the ballot that is refused; `maxBal`: what the acceptor has promised. */
const NACK = { b: 'int', maxBal: 'int' } as const;

export const SINGLE = {
  Prepare: { b: 'int' },
  /** The highest ballot below b in which the acceptor has accepted, and what; 0 and null: nothing. */
  Promise: { b: 'int', vBal: 'int', vVal: idOrNull },
  Accept: { b: 'int', v: 'id' },
  Accepted: { b: 'int', v: 'id' },
  Nack: NACK,
  /** `b`: the ballot in which v was chosen. */
  Chosen: { b: 'int', v: 'id' },
} as const;

const VALUE = { slot: 'int', command: textOrNull } as const;

export const MULTI = {
  /** Phase 1 is for the slot `first` and all after it. */
  Prepare: { b: 'int', first: 'int' },
  /** What the acceptor has accepted from that slot on. */
  Promise: { b: 'int', slots: { list: { slot: 'int', bal: 'int', command: textOrNull } } },
  Accept: { b: 'int', ...VALUE },
  Accepted: { b: 'int', slot: 'int' },
  Nack: NACK,
  Chosen: { b: 'int', ...VALUE },
  /** `chosen`: up to this slot the leader's ledger has no gap; in the reply, the follower's. */
  Heartbeat: { b: 'int', chosen: 'int' },
  HeartbeatReply: { b: 'int', chosen: 'int' },
} as const;

/** The value that is chosen is the leader, so both phases are the election. */
export const SINGLE_ELECTION_MESSAGES: ElectionMessages<keyof typeof SINGLE> = {
  Prepare: 'always',
  Promise: 'always',
  Accept: 'always',
  Accepted: 'always',
  Nack: 'always',
  Chosen: 'always',
};

/** Phase 1 elects the leader. Phase 2 replicates commands. */
export const MULTI_ELECTION_MESSAGES: ElectionMessages<keyof typeof MULTI> = {
  Prepare: 'always',
  Promise: 'always',
  Nack: 'reply',
};
