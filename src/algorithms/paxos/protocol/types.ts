/**
 * State, message and parameter types of single-decree Paxos and Multi-Paxos. Contains only types,
 * so that checkers need not import the handlers. Names follow L. Lamport, "Paxos Made Simple"
 * (2001), "The Part-Time Parliament" (1998) and the TLA+ specification Paxos.
 */
import type { Context, MessageContext, MessagesOf, Micros, NodeId } from '../../../engine/protocol';
import type { MultiPaxosRuleId } from '../presentation/multi/rules';
import type { SingleDecreeRuleId } from '../presentation/single/rules';
import type { MULTI_PAXOS_MESSAGE_SCHEMAS, SINGLE_DECREE_MESSAGE_SCHEMAS } from './messages';
import type { PersistentList } from '../../../lib/persistentList';

/**
 * A ballot number: a positive integer, or 0 for none. In a cluster of n nodes, node p uses p, p +
 * n, p + 2n and so on, so no two nodes share a ballot.
 */
export type Ballot = number;

/** Resolved parameters shared by the variants. Times are in microseconds on the local clock. */
export interface CommonPaxosParams {
  /** The nodes that propose automatically: all, the highest-priority node, or a list. */
  readonly proposers: 'all' | 'one' | readonly NodeId[];
  /** The lower bound of the uniformly random retry timeout, which starts when Prepare is sent. */
  readonly retryUsMin: Micros;
  readonly retryUsMax: Micros;
  /** Whether acceptors send a Nack when they reject a ballot. */
  readonly nack: boolean;
}

// Resolved parameters of single-decree Paxos.

export interface SingleDecreeParams extends CommonPaxosParams {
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
export interface SingleDecreePersistentState {
  /** The highest ballot that this node has started as a proposer, or 0 if none. */
  lastTried: Ballot;
  /** Acceptor: the promised ballot. Lower ballots are rejected. */
  maxBal: Ballot;
  /** The highest ballot that this acceptor has accepted, or 0 if none. */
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
export type ProposerPhase = 'idle' | 'preparing' | 'accepting';

/** The state of a single-decree node, which is proposer, acceptor and learner. */
export interface SingleDecreeNodeState {
  stable: SingleDecreePersistentState;
  phase: ProposerPhase;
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

export type SingleDecreeMessages = MessagesOf<typeof SINGLE_DECREE_MESSAGE_SCHEMAS>;
export type PrepareMessage = SingleDecreeMessages['Prepare'];
export type PromiseMessage = SingleDecreeMessages['Promise'];
export type AcceptMessage = SingleDecreeMessages['Accept'];
export type AcceptedMessage = SingleDecreeMessages['Accepted'];
export type NackMessage = SingleDecreeMessages['Nack'];
export type ChosenMessage = SingleDecreeMessages['Chosen'];

/** `propose` starts the node's first ballot. `retry` fires when a ballot times out. */
export type SingleDecreeTimerName = 'propose' | 'retry';

export type SingleDecreeHandlerContext = Context<
  SingleDecreeMessages,
  SingleDecreeTimerName,
  SingleDecreeParams,
  SingleDecreeRuleId
>;
export type SingleDecreeMessageContext = MessageContext<
  SingleDecreeMessages,
  SingleDecreeTimerName,
  SingleDecreeParams,
  SingleDecreeRuleId
>;

// Resolved parameters of Multi-Paxos.

export interface MultiPaxosParams extends CommonPaxosParams {
  readonly variant: 'multi';
  /** Interval between the leader's heartbeats. */
  readonly heartbeatUs: Micros;
}

/** A log entry: a value and the ballot in which it was last accepted. */
export interface PaxosLogEntry {
  readonly bal: Ballot;
  /** The request as JSON. Null for a no-op or an entry from the scenario's initial log. */
  readonly command: string | null;
}

/** A log entry with its 1-based slot number. */
export interface NumberedLogEntry extends PaxosLogEntry {
  readonly slot: number;
}

export interface MultiPaxosPersistentState {
  lastTried: Ballot;
  /** The promised ballot, which covers all slots. */
  maxBal: Ballot;
  /** Acceptor: accepted values by slot. Null marks an empty slot. */
  accepted: PersistentList<PaxosLogEntry | null>;
  /**
   * The chosen values in slot order, up to the first slot whose value is unknown. Written to disk
   * with the next promise or acceptance.
   */
  ledger: PersistentList<PaxosLogEntry>;
}

/** A value that the leader has proposed and that is not yet chosen. */
export interface PendingProposal {
  readonly slot: number;
  readonly command: string | null;
  readonly from: readonly NodeId[];
}

export interface MultiPaxosNodeState {
  stable: MultiPaxosPersistentState;
  role: 'follower' | 'preparing' | 'leader';
  /** This node's own ballot, or 0 if none since it started. */
  ballot: Ballot;
  /** Proposer: the first slot that phase 1 covers. */
  firstSlot: number;
  promises: readonly NodeId[];
  refusals: readonly NodeId[];
  /**
   * For each slot, the highest-ballot value that acceptors reported in their promises. Sorted by
   * slot.
   */
  reported: readonly NumberedLogEntry[];
  /** The highest ballot reported in a Nack, or 0 if none. */
  heard: Ballot;
  /** Leader: pending proposals, in slot order. */
  proposals: readonly PendingProposal[];
  nextSlot: number;
  /**
   * The highest slot that the leader had proposed at its last heartbeat. `beatLedger` is the length
   * of `ledger` at that time.
   */
  beatSlot: number;
  beatLedger: number;
  /**
   * Chosen values that cannot be added to `ledger` yet, because the value of an earlier slot is
   * unknown. Sorted by slot.
   */
  beyond: readonly NumberedLogEntry[];
  /** The leader that this node follows, or null if it knows of none. */
  leader: NodeId | null;
  leaderBallot: Ballot;
}

export type MultiPaxosMessages = MessagesOf<typeof MULTI_PAXOS_MESSAGE_SCHEMAS>;
export type MultiPaxosPrepare = MultiPaxosMessages['Prepare'];
export type MultiPaxosPromiseMessage = MultiPaxosMessages['Promise'];
export type MultiPaxosAccept = MultiPaxosMessages['Accept'];
export type MultiPaxosAccepted = MultiPaxosMessages['Accepted'];
export type MultiPaxosChosenMessage = MultiPaxosMessages['Chosen'];
export type HeartbeatMessage = MultiPaxosMessages['Heartbeat'];
export type HeartbeatReply = MultiPaxosMessages['HeartbeatReply'];

/**
 * Timers of a Multi-Paxos node. `retry` is the election timeout, and also limits how long the node
 * waits for its own ballot to succeed.
 */
export type MultiPaxosTimerName = 'retry' | 'heartbeat';

export type MultiPaxosHandlerContext = Context<
  MultiPaxosMessages,
  MultiPaxosTimerName,
  MultiPaxosParams,
  MultiPaxosRuleId
>;
export type MultiPaxosMessageContext = MessageContext<
  MultiPaxosMessages,
  MultiPaxosTimerName,
  MultiPaxosParams,
  MultiPaxosRuleId
>;

export type * from './lease/types';
