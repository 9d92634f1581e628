/** The messages of single-decree Paxos. Fields are listed in the order in which they are hashed. */
import type { ElectionMessages } from '../../../../engine/protocol';
import { idOrNull } from '../../../../lib/nullableMessageFields';
import { NACK } from '../messages';

export const MESSAGES = {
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

/** Both phases count as election traffic, because the value being chosen is the leader's ID. */
export const electionMessages: ElectionMessages<keyof typeof MESSAGES> = {
  Prepare: 'always',
  Promise: 'always',
  Accept: 'always',
  Accepted: 'always',
  Nack: 'always',
  Chosen: 'always',
};
