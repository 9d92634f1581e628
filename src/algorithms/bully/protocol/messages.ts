/** The messages of textbook Bully. The simulator supplies the sender, so it is not a field. */
import type { ElectionMessages } from '../../../engine/protocol';

export const MESSAGES = {
  ELECTION: {},
  OK: {},
  COORDINATOR: {
    /** The new leader, which is always the sender. */
    leader: 'id',
  },
  PING: {},
  PONG: {},
} as const;

export const heartbeats = ['PING', 'PONG'];

/** The messages that count toward the cost of an election. */
export const electionMessages: ElectionMessages<keyof typeof MESSAGES> = {
  ELECTION: 'always',
  OK: 'always',
  COORDINATOR: 'always',
};
