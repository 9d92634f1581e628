/** What Bully's nodes say, in both of its variants: the fields of each message, in hash order. */
import type { ElectionMessages } from '../../../engine/protocol';

export const MESSAGES = {
  ELECTION: {},
  OK: {},
  COORDINATOR: {
    /** Who leads from now on: always the sender itself. */
    leader: 'id',
  },
  PING: {},
  PONG: {},
} as const;

/** A call or a bare answer. Who calls is on the envelope. */
const CALL = { call: 'int' } as const;

/** The messages of the paper's own variant. */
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

/** `AreYouThere` is also how a follower pings its coordinator, which is not counted. */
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
