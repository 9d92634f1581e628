/** The log, node state, messages and timers of Multi-Paxos. */
import type { Context, MessageContext, MessagesOf, NodeId } from '../../../../engine/protocol';
import type { PersistentList } from '../../../../lib/collections/persistentList';
import type { Ballot, MultiParams } from '../types';
import type { MESSAGES } from './messages';

/** A log entry: a value and the ballot in which it was last accepted. */
export interface LogEntry {
  readonly bal: Ballot;
  /** The request as JSON. Null for a no-op or an entry from the scenario's initial log. */
  readonly command: string | null;
}

/** A log entry with its 1-based slot number. */
export interface NumberedLogEntry extends LogEntry {
  readonly slot: number;
}

/** The accepted values by slot. Null marks an empty slot. */
export type AcceptedLog = PersistentList<LogEntry | null>;

interface PersistentState {
  lastTried: Ballot;
  /** The promised ballot, which covers all slots. */
  maxBal: Ballot;
  accepted: AcceptedLog;
  /**
   * The chosen values in slot order, up to the first slot whose value is unknown. Written to disk
   * with the next promise or acceptance.
   */
  ledger: PersistentList<LogEntry>;
}

/** A value that the leader has proposed and that is not yet chosen. */
export interface PendingProposal {
  readonly slot: number;
  readonly command: string | null;
  readonly from: readonly NodeId[];
}

export interface MultiState {
  stable: PersistentState;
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

export type Messages = MessagesOf<typeof MESSAGES>;

/** `retry` is the election timeout. It also limits how long a node waits for its own ballot to succeed. */
type Timer = 'retry' | 'heartbeat';

export type Ctx = Context<Messages, Timer, MultiParams>;
export type MessageCtx = MessageContext<Messages, Timer, MultiParams>;
