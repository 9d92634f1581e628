/**
 * Message schemas for the election, leader activation and broadcast. Fields are listed in the order
 * in which they are hashed.
 */
import type { ElectionMessages } from '../../../engine/protocol';
import { intOrNull, textOrNull } from '../../../lib/nullableMessageFields';

export const MESSAGES = {
  /** The sender's vote (candidate, last zxid and epoch), election round and state. */
  NOTIFICATION: { leader: 'id', zxid: 'int', peerEpoch: 'int', round: 'int', state: 'text' },
  FOLLOWERINFO: { acceptedEpoch: 'int' },
  LEADERINFO: { epoch: 'int' },
  /**
   * `currentEpoch` is null if the sender had already accepted this epoch, in which case the reply
   * does not count toward the quorum.
   */
  ACKEPOCH: { currentEpoch: intOrNull, zxid: 'int' },
  /**
   * Announces the leader and carries the follower's missing entries. The follower truncates its log
   * after the zxid `after`, or replaces the whole log if `after` is 0.
   */
  NEWLEADER: {
    epoch: 'int',
    after: 'int',
    entries: { list: { zxid: 'int', command: textOrNull } },
  },
  /** The sender has stored this leader's log up to `zxid`. */
  ACK: { epoch: 'int', zxid: 'int' },
  UPTODATE: { epoch: 'int', committed: 'int' },
  PROPOSAL: { epoch: 'int', zxid: 'int', command: textOrNull },
  COMMIT: { epoch: 'int', zxid: 'int' },
  /**
   * From the leader, carries its last and committed zxids. From a follower, carries the last zxid
   * it has stored.
   */
  PING: { epoch: 'int', zxid: 'int', committed: 'int' },
  CLOSE: {},
} as const;

/**
 * The messages that count toward the cost of an election: the votes and the new leader's handshake.
 * An `ACK` counts only if it answers `NEWLEADER`.
 */
export const electionMessages: ElectionMessages<keyof typeof MESSAGES> = {
  NOTIFICATION: 'always',
  FOLLOWERINFO: 'always',
  LEADERINFO: 'always',
  ACKEPOCH: 'always',
  NEWLEADER: 'always',
  ACK: 'reply',
  UPTODATE: 'always',
};
