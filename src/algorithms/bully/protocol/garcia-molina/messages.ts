/** The calls and replies of the Garcia-Molina variant. Field order matters, because messages are hashed field by field. */
import type { ElectionMessages } from '../../../../engine/protocol';

/** Every call and reply carries the call's ID. The simulator supplies the sender. */
const CALL = { call: 'int' } as const;

export const MESSAGES = {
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

export const heartbeats = ['AreYouNormal', 'AreYouNormalReply'];

export const electionMessages: ElectionMessages<keyof typeof MESSAGES> = {
  // A follower also uses AreYouThere to ping its coordinator. Those pings do not count.
  AreYouThere: (_message, { after }) => (after as { stage?: string } | null)?.stage === 'higher',
  AreYouThereReply: 'reply',
  Halt: 'always',
  HaltReply: 'always',
  NewCoordinator: 'always',
  NewCoordinatorReply: 'always',
  Ready: 'always',
  ReadyReply: 'always',
};
