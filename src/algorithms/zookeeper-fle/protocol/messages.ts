/** What servers say in an election, on activation and while they serve: fields in hash order. */
import type { ElectionMessages } from '../../../engine/protocol';
import { intOrNull, textOrNull } from '../../../lib/orNull';

export const MESSAGES = {
  /** Whom the sender votes for, with the last transaction and its epoch; its round, and its state. */
  NOTIFICATION: { leader: 'id', zxid: 'int', peerEpoch: 'int', round: 'int', state: 'text' },
  FOLLOWERINFO: { acceptedEpoch: 'int' },
  LEADERINFO: { epoch: 'int' },
  /** `currentEpoch` null: this server has acknowledged the epoch before, so the answer does not count. */
  ACKEPOCH: { currentEpoch: intOrNull, zxid: 'int' },
  /**
   * What the follower lacks, and that it now belongs to this leader. Everything behind the transaction
   * `after` is cut off; 0: the whole log is replaced.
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
  /** From the leader: how far its log goes and is committed. From a follower: how far it has stored it. */
  PING: { epoch: 'int', zxid: 'int', committed: 'int' },
  CLOSE: {},
} as const;

/** The votes, and the handshake that establishes the leader. `ACK` counts only as the reply to `NEWLEADER`. */
export const ELECTION_MESSAGES: ElectionMessages<keyof typeof MESSAGES> = {
  NOTIFICATION: 'always',
  FOLLOWERINFO: 'always',
  LEADERINFO: 'always',
  ACKEPOCH: 'always',
  NEWLEADER: 'always',
  ACK: 'reply',
  UPTODATE: 'always',
};
