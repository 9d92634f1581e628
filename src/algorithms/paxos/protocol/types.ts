/**
 * State, message and parameter types of single-decree Paxos and Multi-Paxos. Contains only types,
 * so that checkers need not import the handlers. Names follow L. Lamport, "Paxos Made Simple"
 * (2001), "The Part-Time Parliament" (1998) and the TLA+ specification Paxos.
 */
import type { Context, MessageContext, MessagesOf, Micros, NodeId } from '../../../engine/protocol';
import type { MultiRule } from '../presentation/multi/rules';
import type { SingleRule } from '../presentation/single/rules';
import type { MULTI_PAXOS_MESSAGE_SCHEMAS, SINGLE_DECREE_MESSAGE_SCHEMAS } from './messages';
import type { PersistentList } from '../../../lib/persistentList';

/**
 * A positive integer, or 0 for none. The node at position p of n uses p, p + n, p + 2n and so on,
 * so no two nodes share a ballot.
 */
export type Ballot = number;

/** Resolved parameters shared by the variants. Times are in microseconds on the local clock. */
export interface CommonParams {
  /** The nodes that propose automatically: all, the highest-priority node, or a list. */
  readonly proposers: 'all' | 'one' | readonly NodeId[];
  /** Range of the uniformly random retry timeout, measured from Prepare. */
  readonly retryUsMin: Micros;
  readonly retryUsMax: Micros;
  /** Whether acceptors send a Nack when they reject a ballot. */
  readonly nack: boolean;
}

// Resolved parameters of single-decree Paxos.

export interface SingleParams extends CommonParams {
  readonly variant: 'single';
  /**
   * Delay from each proposer's start to its first proposal. The last value applies to all remaining
   * proposers.
   */
  readonly proposeAtUs: readonly Micros[];
  /**
   * Where acceptors send Accepted: to the proposer, which announces the result, or to every node.
   */
  readonly learners: 'distinguished' | 'all';
}

/** State that survives a crash. It must be on disk before the node replies. */
export interface SinglePersistentState {
  /** Proposer: the highest ballot started, or 0 if none. */
  lastTried: Ballot;
  /** Acceptor: the promised ballot. Lower ballots are rejected. */
  maxBal: Ballot;
  /** Acceptor: the highest accepted ballot and its value, or 0 and null if none. */
  maxVBal: Ballot;
  maxVal: NodeId | null;
}

export interface ReceivedPromise {
  readonly from: NodeId;
  readonly vBal: Ballot;
  readonly vVal: NodeId | null;
}

/** The acceptors from which a learner has received Accepted for one ballot. */
export interface BallotAcceptances {
  readonly ballot: Ballot;
  readonly from: readonly NodeId[];
}

/**
 * The proposer's phase: `idle` (no open ballot), `preparing` (phase 1) or `accepting` (phase 2).
 */
export type Phase = 'idle' | 'preparing' | 'accepting';

/** The state of a single-decree node, which is proposer, acceptor and learner. */
export interface SingleState {
  stable: SinglePersistentState;
  phase: Phase;
  /** Proposer: the current ballot, or 0 if none since the node started. */
  ballot: Ballot;
  /** Proposer: promises for the current ballot, in arrival order. */
  promises: readonly ReceivedPromise[];
  /** Proposer: acceptors that rejected the current ballot. */
  refusals: readonly NodeId[];
  /** Proposer: the value sent in phase 2, or null before phase 2. */
  value: NodeId | null;
  /** Proposer: the highest ballot reported in a Nack, or 0 if none. */
  heard: Ballot;
  /** Learner: acceptances for the 32 highest ballots, in ascending order. */
  acceptances: readonly BallotAcceptances[];
  /** Learner: the chosen value, or null if this node has not learned it. */
  chosen: NodeId | null;
}

export type SingleMessages = MessagesOf<typeof SINGLE_DECREE_MESSAGE_SCHEMAS>;
export type Prepare = SingleMessages['Prepare'];
export type PromiseMessage = SingleMessages['Promise'];
export type Accept = SingleMessages['Accept'];
export type Accepted = SingleMessages['Accepted'];
export type Nack = SingleMessages['Nack'];
export type Chosen = SingleMessages['Chosen'];

/** `propose` starts the node's first ballot. `retry` fires when a ballot times out. */
export type SingleTimer = 'propose' | 'retry';

export type SingleContext = Context<SingleMessages, SingleTimer, SingleParams, SingleRule>;
export type SingleMessageContext = MessageContext<
  SingleMessages,
  SingleTimer,
  SingleParams,
  SingleRule
>;

// Resolved parameters of Multi-Paxos.

export interface MultiParams extends CommonParams {
  readonly variant: 'multi';
  /** Interval between the leader's heartbeats. */
  readonly heartbeatUs: Micros;
}

/** A log entry: a value and the ballot in which it was last accepted. */
export interface Slot {
  readonly bal: Ballot;
  /** The request as JSON. Null for a no-op or an entry from the scenario's initial log. */
  readonly command: string | null;
}

/** A log entry with its 1-based slot number. */
export interface NumberedSlot extends Slot {
  readonly slot: number;
}

export interface MultiPersistentState {
  lastTried: Ballot;
  /** The promised ballot, which covers all slots. */
  maxBal: Ballot;
  /** Acceptor: accepted values by slot. Null marks an empty slot. */
  accepted: PersistentList<Slot | null>;
  /** Learner: chosen values up to the first gap. Persisted with the next promise or acceptance. */
  ledger: PersistentList<Slot>;
}

/** A value that the leader has proposed and that is not yet chosen. */
export interface Proposal {
  readonly slot: number;
  readonly command: string | null;
  readonly from: readonly NodeId[];
}

export interface MultiState {
  stable: MultiPersistentState;
  role: 'follower' | 'preparing' | 'leader';
  /** This node's own ballot, or 0 if none since it started. */
  ballot: Ballot;
  /** Proposer: the first slot that phase 1 covers. */
  firstSlot: number;
  promises: readonly NodeId[];
  refusals: readonly NodeId[];
  /** The reported value with the highest ballot for each slot, in slot order. */
  reported: readonly NumberedSlot[];
  /** The highest ballot reported in a Nack, or 0 if none. */
  heard: Ballot;
  /** Leader: pending proposals, in slot order. */
  proposals: readonly Proposal[];
  nextSlot: number;
  /** Leader: the highest proposed slot and the ledger length at the last heartbeat. */
  beatSlot: number;
  beatLedger: number;
  /** Learner: chosen values after a gap in the ledger, in slot order. */
  beyond: readonly NumberedSlot[];
  /** The leader that this node follows and its ballot, or null and 0 if unknown. */
  leader: NodeId | null;
  leaderBallot: Ballot;
}

export type MultiMessages = MessagesOf<typeof MULTI_PAXOS_MESSAGE_SCHEMAS>;
export type MultiPrepare = MultiMessages['Prepare'];
export type MultiPromise = MultiMessages['Promise'];
export type MultiAccept = MultiMessages['Accept'];
export type MultiAccepted = MultiMessages['Accepted'];
export type MultiChosen = MultiMessages['Chosen'];
export type Heartbeat = MultiMessages['Heartbeat'];
export type HeartbeatReply = MultiMessages['HeartbeatReply'];

/** `retry` is the election timeout. It also fires when the node's own ballot times out. */
export type MultiTimer = 'retry' | 'heartbeat';

export type MultiContext = Context<MultiMessages, MultiTimer, MultiParams, MultiRule>;
export type MultiMessageContext = MessageContext<MultiMessages, MultiTimer, MultiParams, MultiRule>;

export type * from './lease/types';
