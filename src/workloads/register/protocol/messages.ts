/** Message schemas by the kind of node that receives them. Fields are listed in the order in which they are hashed. */
import { idOrNull } from '../../../lib/nullableMessageFields';

export const SERVER_MESSAGES = {
  Write: { op: 'int', value: 'int' },
  Read: { op: 'int' },
  /**
   * A leader asks the servers to follow it, in order to recover the latest value, renew its lease
   * or confirm its leadership before a read.
   */
  Follow: { token: 'int', round: 'int' },
  FollowReply: {
    round: 'int',
    /** The leader's fencing token, copied from the `Follow` request that this reply answers. */
    asked: 'int',
    done: 'bool',
    /** The fencing token of the leader that wrote the sender's stored value. */
    token: 'int',
    seq: 'int',
    value: 'int',
  },
  Copy: { token: 'int', seq: 'int', value: 'int' },
  CopyReply: { token: 'int', seq: 'int', done: 'bool' },
} as const;

export const USER_MESSAGES = {
  WriteReply: { op: 'int' },
  ReadReply: { op: 'int', value: 'int' },
  Redirect: { op: 'int', leader: idOrNull },
} as const;
