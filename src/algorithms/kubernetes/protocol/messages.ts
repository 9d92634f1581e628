/** What candidates and the API server say: the fields of each message, in hash order. */
import type { ElectionMessages } from '../../../engine/protocol';
import { textOrNull } from '../../../lib/orNull';

/**
 * The record of the election (client-go: `LeaderElectionRecord`). Its times are what the writer's clock
 * showed; nobody ever compares them with a clock.
 */
export const RECORD = {
  /** The name of a process, not of a node: it is drawn at each start. Null: released. */
  holder: textOrNull,
  leaseDuration: 'int',
  acquireTime: 'int',
  renewTime: 'int',
  /** Counts the changes of the holder. */
  leaderTransitions: 'int',
} as const;

/** What the API server handles. */
export const TO_SERVER = {
  Get: { number: 'int' },
  Create: { number: 'int', ...RECORD },
  Update: { number: 'int', resourceVersion: 'int', ...RECORD },
} as const;

/** `done` false: there is a record already, or it is not the one that was read. */
const WRITTEN = { number: 'int', done: 'bool', resourceVersion: 'int' } as const;

/** What candidates handle. */
export const TO_CANDIDATES = {
  /** `found` false: there is no record, and its fields are empty. */
  GetReply: { number: 'int', found: 'bool', resourceVersion: 'int', ...RECORD },
  CreateReply: WRITTEN,
  UpdateReply: WRITTEN,
  /**
   * A TCP reset from the host of a crashed API server. With `number`, that request was refused. Without it, the
   * crash closed the connection of the pending request.
   */
  Reset: { number: { maybe: 'int' } },
} as const;

/** The writes that try to acquire the Lease. Polling and renewals are its heartbeats. */
export const ELECTION_MESSAGES: ElectionMessages<
  keyof typeof TO_SERVER | keyof typeof TO_CANDIDATES
> = {
  Create: 'always',
  CreateReply: 'always',
  Update: ({ holder, acquireTime, renewTime }) => holder !== null && acquireTime === renewTime,
  UpdateReply: 'reply',
};
