/** What servers say: the fields of each message, in hash order. */
import type { ElectionMessages } from '../../../engine/protocol';
import { intOrNull, textOrNull } from '../../../lib/orNull';

/** A candidate, with index and term of its last entry; 0 and 0 for an empty log. */
const STANDING = { term: 'int', candidate: 'id', lastLogIndex: 'int', lastLogTerm: 'int' } as const;

export const MESSAGES = {
  /** `transfer`: the leader itself asked for this election, no voter may ignore it. Left out otherwise. */
  RequestVote: { ...STANDING, transfer: { maybe: 'bool' } },
  RequestVoteReply: { term: 'int', granted: 'bool' },
  /** Also the heartbeat, when it carries no entries. */
  AppendEntries: {
    term: 'int',
    leader: 'id',
    /** Index and term of the entry just before `entries`; 0 and 0 at the start of the log. */
    prevIndex: 'int',
    prevTerm: 'int',
    entries: { list: { term: 'int', command: textOrNull } },
    leaderCommit: 'int',
    /** The round of heartbeats it belongs to, where a lease or ReadIndex counts them. */
    round: { maybe: 'int' },
  },
  AppendEntriesReply: {
    term: 'int',
    success: 'bool',
    /** On success: the follower's log equals the leader's up to here. Else 0. */
    matchIndex: 'int',
    /** If the log did not match: the largest index at which the two may still agree. Else null. */
    hint: intOrNull,
    /** The round that it answers, where the message named one. */
    round: { maybe: 'int' },
  },
  /** Would you vote for me? Asked before a term is begun; `term` is that one, one more than its own. */
  PreVote: STANDING,
  /** Granted: the term asked for. Refused: the voter's own. */
  PreVoteReply: { term: 'int', granted: 'bool' },
  /** In place of entries that the leader has dropped: what they come to. */
  InstallSnapshot: {
    term: 'int',
    leader: 'id',
    /** The last entry that it stands for. */
    lastIndex: 'int',
    lastTerm: 'int',
    lastCommand: textOrNull,
    /** The table and the members after that entry, as JSON text. */
    machine: 'text',
    members: 'text',
  },
  /** The leader tells the receiver to stand for election at once. */
  TimeoutNow: { term: 'int', leader: 'id' },
} as const;

/** Raft has no announcement message: followers learn of the leader from its heartbeats. */
export const ELECTION_MESSAGES: ElectionMessages<keyof typeof MESSAGES> = {
  PreVote: 'always',
  PreVoteReply: 'always',
  RequestVote: 'always',
  RequestVoteReply: 'always',
  TimeoutNow: 'always',
};
