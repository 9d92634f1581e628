/**
 * Schemas of the messages between candidates and the API server. Fields are listed in the order in
 * which they are hashed.
 */
import type { ElectionMessages } from '../../../engine/protocol';
import { textOrNull } from '../../../lib/nullableMessageFields';

/**
 * The Lease record (client-go: `LeaderElectionRecord`). Its timestamps come from the writer's clock
 * and are never compared with any clock.
 */
export const RECORD_FIELDS = {
  /**
   * The identity of the holding process (not its node), generated at each start. Null if the lease
   * was released.
   */
  holder: textOrNull,
  leaseDuration: 'int',
  acquireTime: 'int',
  renewTime: 'int',
  /** The number of times the holder has changed. */
  leaderTransitions: 'int',
} as const;

/** Messages that the API server receives. */
export const REQUESTS = {
  Get: { number: 'int' },
  Create: { number: 'int', ...RECORD_FIELDS },
  Update: { number: 'int', resourceVersion: 'int', ...RECORD_FIELDS },
} as const;

/** `done` is false on a conflict: the record already exists, or has changed since it was read. */
const WRITE_REPLY_FIELDS = { number: 'int', done: 'bool', resourceVersion: 'int' } as const;

/** Messages that candidates receive. */
export const REPLIES = {
  /** If `found` is false, no record exists and the record fields are empty. */
  GetReply: { number: 'int', found: 'bool', resourceVersion: 'int', ...RECORD_FIELDS },
  CreateReply: WRITE_REPLY_FIELDS,
  UpdateReply: WRITE_REPLY_FIELDS,
  /**
   * A TCP reset from the host of a crashed API server. If `number` is set, the request with that
   * number was refused. Otherwise the crash closed the connection of the pending request.
   */
  Reset: { number: { maybe: 'int' } },
} as const;

/**
 * Only writes that try to acquire the lease count as election messages. Polls and renewals act as
 * heartbeats.
 */
export const electionMessages: ElectionMessages<keyof (typeof REQUESTS & typeof REPLIES)> = {
  Create: 'always',
  CreateReply: 'always',
  Update: ({ holder, acquireTime, renewTime }) => holder !== null && acquireTime === renewTime,
  UpdateReply: 'reply',
};
