/** The node state, messages and timers of single-decree Paxos. */
import type { Context, MessageContext, MessagesOf, NodeId } from '../../../../engine/protocol';
import type { Ballot, SingleParams } from '../types';
import type { MESSAGES } from './messages';

/** State that survives a crash. It must be on disk before the node replies. */
interface PersistentState {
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
type ProposerPhase = 'idle' | 'preparing' | 'accepting';

/** The state of a single-decree node, which is proposer, acceptor and learner. */
export interface SingleState {
  stable: PersistentState;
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

export type Messages = MessagesOf<typeof MESSAGES>;

/** `propose` starts the node's first ballot. `retry` fires when a ballot times out. */
type Timer = 'propose' | 'retry';

export type Ctx = Context<Messages, Timer, SingleParams>;
export type MessageCtx = MessageContext<Messages, Timer, SingleParams>;
