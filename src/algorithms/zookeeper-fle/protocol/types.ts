/**
 * State, message and parameter types for ZooKeeper FLE. This file has only types, so property
 * checkers can read states without importing handlers. Names follow Apache ZooKeeper
 * (FastLeaderElection, Vote, Leader, Learner, and the "Internals" page).
 */
import type {
  Context as BaseContext,
  MessageContext as BaseMessageContext,
  MessagesOf,
  Micros,
  NodeId,
} from '../../../engine/protocol';
import type { PersistentList } from '../../../lib/collections/persistentList';
import type { MESSAGES } from './messages';
import type { Params } from './params';

export type { Params };

/** A server's election state: looking for a leader, following one, or leading. */
type ElectionState = 'LOOKING' | 'FOLLOWING' | 'LEADING';

/**
 * The Zab phase: electing a leader, agreeing on the epoch, synchronizing the log, or serving
 * requests.
 */
type ZabPhase = 'ELECTION' | 'DISCOVERY' | 'SYNCHRONIZATION' | 'BROADCAST';

/**
 * The role shown in the UI. `elected` and `joining` are a leader and a follower that have not
 * finished activation.
 */
export type Role = 'looking' | 'joining' | 'following' | 'elected' | 'leading';

/**
 * A transaction ID: the proposing leader's epoch times 2^32, plus a counter that starts at 1 in
 * each epoch. 0 precedes all transactions.
 */
export type Zxid = number;

/** A transaction in the log. */
export interface LogEntry {
  readonly zxid: Zxid;
  /** The client request as JSON, or null for entries from the scenario's initial state. */
  readonly command: string | null;
}

export type Log = PersistentList<LogEntry>;

/** A vote for a candidate, with the position of that candidate's log. */
export interface Vote {
  readonly leader: NodeId;
  /** The candidate's last zxid. */
  readonly zxid: Zxid;
  /** The candidate's current epoch. */
  readonly peerEpoch: number;
}

/** A vote together with its sender's election round and state. */
export interface ReceivedVote extends Vote {
  readonly round: number;
  readonly state: ElectionState;
}

/** The latest vote received from each server, by server ID. */
export interface Votes {
  readonly [node: NodeId]: ReceivedVote;
}

/** The leader's record of a connected server. The leader also keeps one for itself. */
export interface Learner {
  /** The highest epoch that this follower had accepted when it connected to the leader. */
  readonly acceptedEpoch: number;
  /**
   * The last transaction ID in this follower's log, as reported in its ACKEPOCH message. Null until
   * that message arrives.
   */
  readonly zxid: Zxid | null;
  /**
   * True if this follower counts toward the quorum for the new epoch, because it had not accepted
   * that epoch before.
   */
  readonly counts: boolean;
  /**
   * True once the leader has sent NEWLEADER to this follower. From then on, the follower receives
   * every proposal.
   */
  readonly told: boolean;
  /**
   * The last transaction ID that this follower has stored. Null until it acknowledges the NEWLEADER
   * message.
   */
  readonly acked: Zxid | null;
  /**
   * True if the scenario started this follower with a shorter log than the leader's, and the
   * missing entries have not been sent yet.
   */
  readonly hasBacklog?: boolean;
  /** The number of ping rounds that the leader had sent when it last heard from this follower. */
  readonly heardAt: number;
}

export interface Learners {
  readonly [node: NodeId]: Learner;
}

/** The persistent state, which survives a crash. */
export interface StableState {
  /** The highest epoch this server has accepted from a prospective leader. */
  acceptedEpoch: number;
  /** The epoch of the last leader this server synchronized its log with. */
  currentEpoch: number;
  log: Log;
}

/** A server's complete state. Everything outside `stable` is lost in a crash. */
export interface State {
  stable: StableState;
  state: ElectionState;
  zab: ZabPhase;
  /** The election's logical clock, which increases with each election this server takes part in. */
  round: number;
  /** This server's current vote. While FOLLOWING or LEADING, the vote that won the election. */
  vote: Vote;
  /** While LOOKING, the votes received in this round. */
  recvset: Votes;
  /**
   * While LOOKING, the votes from servers that are already FOLLOWING or LEADING, from any round.
   */
  outofelection: Votes;
  /** While LOOKING, true if a quorum agrees and the server is waiting for better votes. */
  finalizing: boolean;
  /** While LOOKING, how long the server waits for a notification before resending its vote. */
  notTimeoutUs: Micros;
  /** While FOLLOWING, the number of attempts to connect to the leader. */
  tries: number;
  /**
   * While FOLLOWING, true once this server has acknowledged NEWLEADER on the current connection.
   */
  synced: boolean;
  /**
   * While LEADING, the epoch this server proposed. 0 before the proposal and in the other states.
   */
  epoch: number;
  /** While LEADING, the connected servers, including this one. */
  learners: Learners;
  /** While LEADING, the number of ping rounds sent. */
  pings: number;
  /** The last zxid known to be committed, or 0 if there is none. */
  committed: Zxid;
}

export type Messages = MessagesOf<typeof MESSAGES>;
export type VoteNotification = Messages['NOTIFICATION'] & {
  readonly state: ElectionState;
};

type Timer = 'resend' | 'finalize' | 'connect' | 'initLimit' | 'syncLimit' | 'ping';

export type Context = BaseContext<Messages, Timer, Params>;
export type MessageContext = BaseMessageContext<Messages, Timer, Params>;
