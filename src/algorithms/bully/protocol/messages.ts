/**
 * Message schemas of both Bully variants. Field order matters, because messages are hashed field by
 * field.
 */
import type { ElectionMessages } from '../../../engine/protocol';

export const BULLY_MESSAGE_SCHEMAS = {
  ELECTION: {},
  OK: {},
  COORDINATOR: {
    /** The new leader, which is always the sender. */
    leader: 'id',
  },
  PING: {},
  PONG: {},
} as const;

/**
 * The fields that every call and reply has. There is no sender field, because the simulator
 * supplies the sender.
 */
const CALL_FIELDS = { call: 'int' } as const;

export const GARCIA_MOLINA_MESSAGE_SCHEMAS = {
  AreYouThere: CALL_FIELDS,
  AreYouThereReply: CALL_FIELDS,
  AreYouNormal: CALL_FIELDS,
  AreYouNormalReply: { ...CALL_FIELDS, normal: 'bool' },
  Halt: CALL_FIELDS,
  HaltReply: CALL_FIELDS,
  NewCoordinator: CALL_FIELDS,
  NewCoordinatorReply: CALL_FIELDS,
  Ready: { ...CALL_FIELDS, d: { list: 'id' } },
  ReadyReply: CALL_FIELDS,
} as const;

export const BULLY_ELECTION_MESSAGES: ElectionMessages<keyof typeof BULLY_MESSAGE_SCHEMAS> = {
  ELECTION: 'always',
  OK: 'always',
  COORDINATOR: 'always',
};

/**
 * A follower also uses `AreYouThere` to ping its coordinator. Those pings do not count as election
 * messages.
 */
export const GARCIA_MOLINA_ELECTION_MESSAGES: ElectionMessages<
  keyof typeof GARCIA_MOLINA_MESSAGE_SCHEMAS
> = {
  AreYouThere: (_message, { after }) => (after as { stage?: string } | null)?.stage === 'higher',
  AreYouThereReply: 'reply',
  Halt: 'always',
  HaltReply: 'always',
  NewCoordinator: 'always',
  NewCoordinatorReply: 'always',
  Ready: 'always',
  ReadyReply: 'always',
};
