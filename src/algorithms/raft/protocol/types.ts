/**
 * Types for Raft's state, messages and parameters. Checkers can import them without depending on
 * the handlers. Names follow D. Ongaro, J. Ousterhout, "In Search of an Understandable Consensus
 * Algorithm", USENIX ATC 2014, Figure 2.
 */
import type { Context, MessageContext, MessagesOf, Micros, NodeId } from '../../../engine/protocol';
import type { RAFT_MESSAGE_SCHEMAS } from './messages';
import type { PersistentList } from '../../../lib/persistentList';
import type { RaftRuleId } from '../presentation/rules';

export type RaftRole = 'follower' | 'precandidate' | 'candidate' | 'leader';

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

export type RaftLog = PersistentList<LogEntry>;

/**
 * A snapshot that replaces the compacted start of the log. Its last entry stays in the log, so that
 * AppendEntries can still check the entry that follows.
 */
export interface RaftSnapshot {
  /** Index of the last entry that the snapshot covers. */
  readonly index: number;
  readonly machine: KeyValueStore;
  readonly members: ActiveClusterConfiguration;
}

/** State that must be on disk before the server replies to a message. It survives crashes. */
export interface RaftPersistentState {
  /** The latest term this server has seen. Starts at 0 and never decreases. */
  currentTerm: number;
  /**
   * The candidate that received this server's vote in `currentTerm`, or null if it has not voted.
   */
  votedFor: NodeId | null;
  log: RaftLog;
  /** Null if the log has never been compacted. */
  snapshot: RaftSnapshot | null;
}

/** The members of the cluster. Stored as a log entry. */
export interface ClusterConfiguration {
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
export interface ActiveClusterConfiguration extends ClusterConfiguration {
  /** Log index of the configuration entry, or 0 for the initial configuration. */
  readonly index: number;
}

export interface NumberByPeer {
  readonly [node: NodeId]: number;
}

/** Whether each voter granted its vote. Only a voter's first reply is recorded. */
export interface VotesByNode {
  readonly [node: NodeId]: boolean;
}

export interface FlagByPeer {
  readonly [node: NodeId]: boolean;
}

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
export interface LogAppendTimestamp {
  readonly index: number;
  /** Append time on the leader's clock. */
  readonly us: Micros;
}

/** A server's complete state. Everything outside `stable` is lost in a crash. */
export interface RaftState {
  stable: RaftPersistentState;
  role: RaftRole;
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
  members: ActiveClusterConfiguration;
  /**
   * A cluster configuration that the leader will append once an entry from its own term is
   * committed. Null if no change is waiting.
   */
  wanted: ClusterConfiguration | null;
  /** Duration of the current election timer on the local clock, or 0 if none is set. */
  electionTimeoutUs: Micros;
  /** Local time at which the election timer was set. Used only in captions. */
  waitingSinceUs: Micros;
  /** Candidate only: the votes received in this term, including its own. Empty otherwise. */
  votes: VotesByNode;
  /** Leader only: index of the next entry to send to each peer. Empty otherwise. */
  nextIndex: NumberByPeer;
  /**
   * Leader only: index of the highest entry known to be replicated on each peer. Empty otherwise.
   */
  matchIndex: NumberByPeer;
  /**
   * The peers that had unacknowledged entries at the leader's last heartbeat. If such a peer
   * replies and still lacks them, the leader resends them.
   */
  overdue: FlagByPeer;
  /**
   * Leader only: for each peer removed in this term, the index of the configuration that removed
   * it.
   */
  removedAt: NumberByPeer;
  /**
   * The append times of the entries from about the last election timeout, oldest first. Kept only
   * by a leader that has learners.
   */
  recentAppends: readonly LogAppendTimestamp[];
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
  active: FlagByPeer;
  /**
   * The number of the latest heartbeat round, or 0 before the first. Used only by a leader with a
   * lease or ReadIndex.
   */
  round: number;
  /**
   * The highest heartbeat round that each peer has acknowledged. Empty unless this server is a
   * leader with a lease or ReadIndex.
   */
  answeredRound: NumberByPeer;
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

export type RaftMessages = MessagesOf<typeof RAFT_MESSAGE_SCHEMAS>;
export type RequestVote = RaftMessages['RequestVote'];
export type RequestVoteReply = RaftMessages['RequestVoteReply'];
export type PreVote = RaftMessages['PreVote'];
export type PreVoteReply = RaftMessages['PreVoteReply'];
export type TimeoutNow = RaftMessages['TimeoutNow'];
export type AppendEntries = RaftMessages['AppendEntries'];
export type AppendEntriesReply = RaftMessages['AppendEntriesReply'];
export type InstallSnapshot = RaftMessages['InstallSnapshot'];

export type RaftTimerName = 'election' | 'heartbeat' | 'quorum' | 'lease' | 'transfer';

/** Determines which servers can serve a read and what they must confirm first. */
export type ReadMode = 'log' | 'local' | 'leader' | 'lease' | 'readIndex';

/**
 * What resets the election timer besides granting a vote and hearing from the leader. With `etcd`, a
 * higher term and a lost election do. With `hashicorp`, a higher term does if it ends a candidacy.
 */
export type TimerResetMode = 'paper' | 'etcd' | 'hashicorp';

/** Resolved parameters. Durations are in microseconds on the local clock. */
export interface RaftParams {
  /** The number of initial members, taken from the start of the node list. Null means all nodes. */
  readonly members: number | null;
  /**
   * The number of applied entries after which a server takes a snapshot and compacts its log. Null
   * means never.
   */
  readonly snapshotAfter: number | null;
  /** Each election timeout is chosen uniformly from [min, max]. */
  readonly electionTimeoutUsMin: Micros;
  readonly electionTimeoutUsMax: Micros;
  readonly heartbeatUs: Micros;
  /** If true, a new leader appends a no-op entry in its term. */
  readonly noop: boolean;
  /**
   * If true, a server asks whether the others would vote for it before starting a term (thesis
   * 9.6).
   */
  readonly preVote: boolean;
  /**
   * Selects the PreVote behavior. With `thesis`, a voter that recently heard from a leader rejects
   * a pre-vote. With `etcd`, the voter checks only the candidate's log.
   */
  readonly preVoteReading: 'thesis' | 'etcd';
  /** True if a PreVote from an earlier term gets no reply, as in etcd issue 8501. */
  readonly ignoreStalePreVote?: boolean;
  readonly electionTimerReset: TimerResetMode;
  /**
   * Enables CheckQuorum: a leader steps down when a majority stops replying. Servers that hear from
   * a leader also ignore vote requests.
   */
  readonly checkQuorum: boolean;
  /** The interval between quorum checks. Defaults to the minimum election timeout. */
  readonly quorumUs?: Micros;
  /**
   * If true, the leader holds a lease, renewed by each round that a majority acknowledges, and
   * steps down when it expires.
   */
  readonly leaderLease: boolean;
  readonly reads: ReadMode;
  /** The tick length for tick-based timers, or null for continuous timers. */
  readonly tickUs: Micros | null;
}

export type RaftHandlerContext = Context<RaftMessages, RaftTimerName, RaftParams, RaftRuleId>;
export type RaftMessageContext = MessageContext<
  RaftMessages,
  RaftTimerName,
  RaftParams,
  RaftRuleId
>;
