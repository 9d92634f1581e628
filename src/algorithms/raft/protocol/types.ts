/**
 * The words of Raft as data: what a server keeps, what it says, what it can be told. Types only, so
 * that checkers can read a state without knowing a handler. Names are those of the paper:
 * D. Ongaro, J. Ousterhout, "In Search of an Understandable Consensus Algorithm", USENIX ATC 2014,
 * Figure 2.
 */
import type { Context, MessageContext, MessagesOf, Micros, NodeId } from '../../../engine/protocol';
import type { MESSAGES } from './messages';
import type { List } from '../../../lib/list';
import type { RaftRule } from '../presentation/rules';

export type Role = 'follower' | 'precandidate' | 'candidate' | 'leader';

/** One entry of the log. Its index is its place: the first entry has index 1. */
export interface Entry {
  /** Term of the leader that made it. */
  readonly term: number;
  /** The request, or a configuration, as JSON text; null for a no-op and for entries that the scenario laid down. */
  readonly command: string | null;
}

export type Log = List<Entry>;

/**
 * What stands for the beginning of a log whose entries have been dropped. The last of them is kept, so that what
 * follows can be attached to it.
 */
export interface Snapshot {
  /** Index of the last entry that it stands for. */
  readonly index: number;
  readonly machine: Machine;
  readonly members: Members;
}

/** What must be on disk before any message is answered. Survives a crash. */
export interface RaftStable {
  /** Latest term this server has seen; 0 at first, only grows. */
  currentTerm: number;
  /** Who got this server's vote in `currentTerm`; null: nobody. */
  votedFor: NodeId | null;
  log: Log;
  /** Null: the log is whole. */
  snapshot: Snapshot | null;
}

/** Who belongs to the cluster. It is written down as an entry of the log. */
export interface Configuration {
  /** Whose votes and copies count. */
  readonly voters: readonly NodeId[];
  /**
   * In a joint configuration, between two that differ by more than one voter: the voters of the earlier one, of
   * whom a majority must agree as well. Else null.
   */
  readonly old: readonly NodeId[] | null;
  /** Who is sent the log and has no say. */
  readonly learners: readonly NodeId[];
}

/** The configuration that counts for a server: the last one in its log, committed or not. */
export interface Members extends Configuration {
  /** Index of its entry; 0: the cluster began with it. */
  readonly index: number;
}

/** A number for each peer, by id. */
export interface ByPeer {
  readonly [node: NodeId]: number;
}

/** The first answer of each voter that has answered, by id: granted or not. */
export interface Votes {
  readonly [node: NodeId]: boolean;
}

/** Something that is so of some peers. */
export interface Flags {
  readonly [node: NodeId]: boolean;
}

/** What the state machine holds: what was last put under each key. */
export interface Machine {
  readonly [key: string]: string;
}

/** A read that a leader has taken and not yet answered. */
export interface PendingRead {
  /** Numbered from 1 since this server started. */
  readonly id: number;
  readonly key: string;
  /** ReadIndex: the round of heartbeats that a majority must answer first. Null: it waits for none. */
  readonly round: number | null;
  /** Through the log: the index of its entry, which must be applied first. Null: it has none. */
  readonly index: number | null;
}

/** A read that has been answered. */
export interface Answer {
  readonly id: number;
  readonly key: string;
  /** What was found; null: nothing was ever put there. */
  readonly value: string | null;
  /** How much of the log the answer rests on: `lastApplied` at that instant. */
  readonly index: number;
}

/** A round of heartbeats that no majority has answered yet. */
export interface Round {
  readonly round: number;
  /** When it was sent, on the leader's clock. */
  readonly sentUs: Micros;
}

/** An entry that a leader has appended. */
export interface Append {
  readonly index: number;
  /** When, on the leader's clock. */
  readonly us: Micros;
}

/** All that a server keeps. Everything outside `stable` is lost in a crash. */
export interface RaftState {
  stable: RaftStable;
  role: Role;
  /** Index of the highest entry known to be committed; 0: none. */
  commitIndex: number;
  /** Index of the highest entry applied; follows `commitIndex` at once. */
  lastApplied: number;
  /** Whom this server takes for the leader of `currentTerm`; null: it has heard from none. */
  leaderHint: NodeId | null;
  /** Who belongs to the cluster, as far as this server knows. Read from `log`, so that it survives with it. */
  members: Members;
  /** Leaders: a configuration that is written once an entry of this term is committed; null: none waits. */
  wanted: Configuration | null;
  /** What the current election timer was set to, on the local clock; 0 while none is armed. */
  electionTimeoutUs: Micros;
  /** Local time at which it was set. Told in sentences, decides nothing. */
  waitingSinceUs: Micros;
  /** Candidates: the answers in this term, its own vote included. Empty otherwise. */
  votes: Votes;
  /** Leaders: index of the next entry to send to each peer. Empty otherwise. */
  nextIndex: ByPeer;
  /** Leaders: index up to which each peer is known to hold this log. Empty otherwise. */
  matchIndex: ByPeer;
  /**
   * Leaders: the peers that lacked entries when the last heartbeat went out, though these had been
   * sent. If such a peer answers, the entries were lost, and are sent again.
   */
  overdue: Flags;
  /** Leaders: for each peer removed in this term, the index of the configuration that removed it. */
  removedAt: ByPeer;
  /** Leaders with learners: the entries appended within about one election timeout, oldest first. */
  recentAppends: readonly Append[];
  /** The state machine: the requests of the log up to `lastApplied`, applied in order. */
  machine: Machine;
  /** With ticks: an instant of the local clock at which this server ticked; its phase. Else 0. */
  tickedUs: Micros;
  /** When this server last heard from the leader of its term, on its local clock; null: not yet. */
  heardLeaderUs: Micros | null;
  /** Leaders with CheckQuorum: who has answered since the last check. Empty otherwise. */
  active: Flags;
  /** Leaders with a lease or ReadIndex: the number of the last round of heartbeats; 0: none yet. */
  round: number;
  /** The same leaders: the highest round that each peer has answered. Empty otherwise. */
  answeredRound: ByPeer;
  /** Leaders with a lease: rounds sent that no majority has answered, oldest first. */
  openRounds: readonly Round[];
  /** Leaders with a lease: when it ends, on the local clock; 0: none. */
  leaseUntilUs: Micros;
  /** How long it was when it began, as wide as its picture; 0: none. */
  leaseLengthUs: Micros;
  /** Leaders: to whom leadership is being transferred; null: to nobody. */
  transferee: NodeId | null;
  /** Leaders: a TimeoutNow was sent in this term, so the lease proves nothing about reads any more. */
  handedOver: boolean;
  /** How many reads this server has taken since it started. */
  readsTaken: number;
  /** Leaders: reads taken and not yet answered, oldest first. Empty otherwise. */
  reading: readonly PendingRead[];
  /** The reads answered last, at one instant. */
  answered: readonly Answer[];
}

export type RaftMessages = MessagesOf<typeof MESSAGES>;
export type RequestVote = RaftMessages['RequestVote'];
export type RequestVoteReply = RaftMessages['RequestVoteReply'];
export type PreVote = RaftMessages['PreVote'];
export type PreVoteReply = RaftMessages['PreVoteReply'];
export type TimeoutNow = RaftMessages['TimeoutNow'];
export type AppendEntries = RaftMessages['AppendEntries'];
export type AppendEntriesReply = RaftMessages['AppendEntriesReply'];
export type InstallSnapshot = RaftMessages['InstallSnapshot'];

export type RaftTimer = 'election' | 'heartbeat' | 'quorum' | 'lease' | 'transfer';

/** Who answers a request to read, and what must come first. */
export type Reads = 'log' | 'local' | 'leader' | 'lease' | 'readIndex';

/** Parameters as handlers read them: microseconds on the local clock. */
export interface RaftParams {
  /** So many of the servers are the cluster at the start, the first of the list; null: all. */
  readonly members: number | null;
  /** After so many applied entries a server writes a snapshot and drops them; null: never. */
  readonly snapshotAfter: number | null;
  /** Each election timeout is drawn evenly from [min, max]. */
  readonly electionTimeoutUsMin: Micros;
  readonly electionTimeoutUsMax: Micros;
  readonly heartbeatUs: Micros;
  /** A new leader appends an empty entry of its term. */
  readonly noop: boolean;
  /** Before a term is begun, the others are asked whether they would vote for it (thesis 9.6). */
  readonly preVote: boolean;
  /** `thesis`: a voter that has just heard from a leader says no. `etcd`: only its log counts. */
  readonly preVoteReading: 'thesis' | 'etcd';
  /** A leader that a majority does not answer steps down; voters protect a leader they hear from. */
  readonly checkQuorum: boolean;
  /** How often such a leader looks; left out: each shortest election timeout. */
  readonly quorumUs?: Micros;
  /** A leader keeps a lease, renewed by each round that a majority answers, and ends with it. */
  readonly leaderLease: boolean;
  readonly reads: Reads;
  /** Timers count ticks of this length; null: they run continuously. */
  readonly tickUs: Micros | null;
}

export type RaftContext = Context<RaftMessages, RaftTimer, RaftParams, RaftRule>;
export type RaftMessageContext = MessageContext<RaftMessages, RaftTimer, RaftParams, RaftRule>;
