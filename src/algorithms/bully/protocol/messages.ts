/**
 * The message schemas of both Bully variants. Fields are listed in the order in which they are
 * hashed.
 */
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

/** The fields of every call and reply. The sender is part of the message envelope. */
const CALL = { call: 'int' } as const;

export const ORIGINAL_MESSAGES = {
  AreYouThere: CALL,
  AreYouThereReply: CALL,
  AreYouNormal: CALL,
  AreYouNormalReply: { ...CALL, normal: 'bool' },
  Halt: CALL,
  HaltReply: CALL,
  NewCoordinator: CALL,
  NewCoordinatorReply: CALL,
  Ready: { ...CALL, d: { list: 'id' } },
  ReadyReply: CALL,
} as const;

export const ELECTION_MESSAGES: ElectionMessages<keyof typeof MESSAGES> = {
  ELECTION: 'always',
  OK: 'always',
  COORDINATOR: 'always',
};

/**
 * A follower also uses `AreYouThere` to ping its coordinator. Those pings do not count as election
 * messages.
 */
export const ORIGINAL_ELECTION_MESSAGES: ElectionMessages<keyof typeof ORIGINAL_MESSAGES> = {
  AreYouThere: (_message, { after }) => (after as { stage?: string } | null)?.stage === 'higher',
  AreYouThereReply: 'reply',
  Halt: 'always',
  HaltReply: 'always',
  NewCoordinator: 'always',
  NewCoordinatorReply: 'always',
  Ready: 'always',
  ReadyReply: 'always',
};
