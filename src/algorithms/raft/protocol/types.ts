/**
 * Types for Raft's state, messages and parameters. Checkers can import them without depending on
 * the handlers. Names follow D. Ongaro, J. Ousterhout, "In Search of an Understandable Consensus
 * Algorithm", USENIX ATC 2014, Figure 2.
 */
import type { Context, MessageContext, MessagesOf, Micros, NodeId } from '../../../engine/protocol';
import type { PersistentList } from '../../../lib/collections/persistentList';
import type { MESSAGES } from './messages';
import type { RaftParams } from './params';

export type { RaftParams };

export type Role = 'follower' | 'precandidate' | 'candidate' | 'leader';

/** An entry's index is its 1-based position in the log. */
export interface LogEntry {
  /** Term of the leader that created the entry. */
  readonly term: number;
  /**
   * A client request or a configuration, as JSON. Null for a no-op and for entries from the
   * scenario's initial logs.
   */
  readonly command: string | null;
}

export type Log = PersistentList<LogEntry>;

/**
 * A snapshot that replaces the compacted start of the log. Its last entry stays in the log, so that
 * AppendEntries can still check the entry that follows.
 */
export interface Snapshot {
  /** Index of the last entry that the snapshot covers. */
  readonly index: number;
  readonly machine: KeyValueStore;
  readonly members: ActiveConfiguration;
}

/** State that must be on disk before the server replies to a message. It survives crashes. */
export interface PersistentState {
  /** The latest term this server has seen. Starts at 0 and never decreases. */
  currentTerm: number;
  /**
   * The candidate that received this server's vote in `currentTerm`, or null if it has not voted.
   */
  votedFor: NodeId | null;
  log: Log;
  /** Null if the log has never been compacted. */
  snapshot: Snapshot | null;
}

/** The members of the cluster. Stored as a log entry. */
export interface Configuration {
  /** The servers whose votes and log copies count toward a majority. */
  readonly voters: readonly NodeId[];
  /**
   * The previous voters during joint consensus, or null otherwise. Joint consensus is used when
   * several voters change at once, and also requires a majority of these voters.
   */
  readonly old: readonly NodeId[] | null;
  /** Servers that receive the log but do not vote. */
  readonly learners: readonly NodeId[];
}

/**
 * The configuration that a server uses: the last one in its log, whether or not it is committed.
 */
export interface ActiveConfiguration extends Configuration {
  /** Log index of the configuration entry, or 0 for the initial configuration. */
  readonly index: number;
}

export type ByNode<T> = { readonly [node: NodeId]: T };

/** The state machine, which maps each key to its most recently written value. */
export interface KeyValueStore {
  readonly [key: string]: string;
}

/** A read that a leader has accepted but not yet served. */
export interface PendingRead {
  /** Sequence number, counted from 1 since this server started. */
  readonly id: number;
  readonly key: string;
  /**
   * The heartbeat round that a majority must acknowledge before this read is served. Null unless
   * the read uses ReadIndex.
   */
  readonly round: number | null;
  /**
   * The index of the log entry that must be applied before this read is served. Null unless the
   * read goes through the log.
   */
  readonly index: number | null;
}

export interface ServedRead {
  readonly id: number;
  readonly key: string;
  /** The value read, or null if the key was never written. */
  readonly value: string | null;
  /** The value of `lastApplied` when the read was served. */
  readonly index: number;
}

/** A round of heartbeats that a majority has not acknowledged yet. */
export interface HeartbeatRound {
  readonly round: number;
  /** Send time on the leader's clock. */
  readonly sentUs: Micros;
}

/** Records when the leader appended an entry. */
export interface AppendTime {
  readonly index: number;
  /** Append time on the leader's clock. */
  readonly us: Micros;
}

/** A server's complete state. Everything outside `stable` is lost in a crash. */
export interface RaftState {
  stable: PersistentState;
  role: Role;
  /** Index of the highest entry known to be committed, or 0 if there is none. */
  commitIndex: number;
  /** Index of the highest applied entry. It catches up with `commitIndex` immediately. */
  lastApplied: number;
  /** The leader of `currentTerm` as far as this server knows, or null if unknown. */
  leaderHint: NodeId | null;
  /**
   * The membership as far as this server knows. It is derived from the log, so it can be restored
   * after a crash.
   */
  members: ActiveConfiguration;
  /**
   * A cluster configuration that the leader will append once an entry from its own term is
   * committed. Null if no change is waiting.
   */
  pendingConfig: Configuration | null;
  /** Duration of the current election timer on the local clock, or 0 if none is set. */
  electionTimeoutUs: Micros;
  /** Local time at which the election timer was set. Used only in captions. */
  waitingSinceUs: Micros;
  /** Candidate only: the first reply of each voter in this term, including its own vote. Empty otherwise. */
  votes: ByNode<boolean>;
  /** Leader only: index of the next entry to send to each peer. Empty otherwise. */
  nextIndex: ByNode<number>;
  /**
   * Leader only: index of the highest entry known to be replicated on each peer. Empty otherwise.
   */
  matchIndex: ByNode<number>;
  /**
   * The peers that had unacknowledged entries at the leader's last heartbeat. If such a peer
   * replies and still lacks them, the leader resends them.
   */
  overdue: ByNode<boolean>;
  /**
   * Leader only: for each peer removed in this term, the index of the configuration that removed
   * it.
   */
  removedAt: ByNode<number>;
  /**
   * The append times of the entries from about the last election timeout, oldest first. Kept only
   * by a leader that has learners.
   */
  recentAppends: readonly AppendTime[];
  /** The state machine after applying the log in order up to `lastApplied`. */
  machine: KeyValueStore;
  /**
   * A local time at which this server ticked, from which all later tick times follow. 0 if timers
   * are not tick-based.
   */
  tickedUs: Micros;
  /**
   * Local time at which this server last heard from the leader of its term, or null if it has not.
   */
  heardLeaderUs: Micros | null;
  /**
   * The peers that have replied since the last quorum check. Empty unless this server is the leader
   * and CheckQuorum is on.
   */
  active: ByNode<boolean>;
  /**
   * The number of the latest heartbeat round, or 0 before the first. Used only by a leader with a
   * lease or ReadIndex.
   */
  round: number;
  /**
   * The highest heartbeat round that each peer has acknowledged. Empty unless this server is a
   * leader with a lease or ReadIndex.
   */
  answeredRound: ByNode<number>;
  /**
   * The heartbeat rounds that a majority has not acknowledged yet, oldest first. Used only by a
   * leader with a lease.
   */
  openRounds: readonly HeartbeatRound[];
  /** Local time at which the leader's lease expires, or 0 if there is no lease. */
  leaseUntilUs: Micros;
  /**
   * The lease's full duration, or 0 if there is no lease. Used only to draw the fraction of the
   * lease that is left.
   */
  leaseLengthUs: Micros;
  /** Leader only: the target of the leadership transfer in progress, or null. */
  transferee: NodeId | null;
  /**
   * True once this leader has sent TimeoutNow in its term. After that, its lease no longer makes
   * reads safe.
   */
  handedOver: boolean;
  /** The number of reads that this server has accepted since it started. */
  readsTaken: number;
  /** Leader only: reads accepted but not yet served, oldest first. Empty otherwise. */
  reading: readonly PendingRead[];
  /** The most recent batch of served reads. */
  answered: readonly ServedRead[];
}

export type Messages = MessagesOf<typeof MESSAGES>;
export type RequestVote = Messages['RequestVote'];
export type RequestVoteReply = Messages['RequestVoteReply'];
export type PreVote = Messages['PreVote'];
export type PreVoteReply = Messages['PreVoteReply'];
export type TimeoutNow = Messages['TimeoutNow'];
export type AppendEntries = Messages['AppendEntries'];
export type AppendEntriesReply = Messages['AppendEntriesReply'];
export type InstallSnapshot = Messages['InstallSnapshot'];

export type TimerName = 'election' | 'heartbeat' | 'quorum' | 'lease' | 'transfer';

/** What a handler uses to send messages, set timers, write to disk and cite rules. */
export type Ctx = Context<Messages, TimerName, RaftParams>;
/** The context of a message handler, which also has `from` and `reply`. */
export type MessageCtx = MessageContext<Messages, TimerName, RaftParams>;
