/** The messages of Multi-Paxos. Fields are listed in the order in which they are hashed. */
import type { ElectionMessages } from '../../../../engine/protocol';
import { textOrNull } from '../../../../lib/nullableMessageFields';
import { NACK } from '../messages';

const VALUE = { slot: 'int', command: textOrNull } as const;

export const MESSAGES = {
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

/** Only phase 1 counts as election traffic. Phase 2 replicates commands. */
export const electionMessages: ElectionMessages<keyof typeof MESSAGES> = {
  Prepare: 'always',
  Promise: 'always',
  Nack: 'reply',
};
