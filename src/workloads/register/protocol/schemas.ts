/** What users and servers say: the fields of each message, in hash order. */
import { idOrNull } from '../../../lib/orNull';

export const TO_SERVERS = {
  Write: { op: 'int', value: 'int' },
  Read: { op: 'int' },
  /** A leader asks to be followed: to learn what there is, to renew its lease, to confirm before a read. */
  Follow: { token: 'int', round: 'int' },
  FollowReply: {
    round: 'int',
    /** The token that asked. */
    asked: 'int',
    done: 'bool',
    /** Its copy. */
    token: 'int',
    seq: 'int',
    value: 'int',
  },
  Copy: { token: 'int', seq: 'int', value: 'int' },
  CopyReply: { token: 'int', seq: 'int', done: 'bool' },
} as const;
export const TO_USERS = {
  WriteReply: { op: 'int' },
  ReadReply: { op: 'int', value: 'int' },
  Redirect: { op: 'int', leader: idOrNull },
} as const;
