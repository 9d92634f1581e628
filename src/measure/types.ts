/** The records of a run, from which everything is measured. A session keeps them. */
import type { CommandSkipReason } from '../engine/commands/skipReasons';
import type {
  Algorithm,
  Attempt,
  Command,
  EventKind,
  EventRecord,
  Fact,
  Micros,
  NodeId,
  SentMessageRecord,
  Step,
  WorldView,
} from '../engine/protocol';
import type { StatusChange } from './statusHistory';

/** A position in a run: the number of events handled, and a time at or after the last of them. */
export interface Playhead {
  readonly event: number;
  readonly us: Micros;
}

/**
 * The packed trace, read by index. It grows as the run is simulated, and is truncated when the user
 * changes the past.
 */
export interface TraceView {
  readonly length: number;
  readonly sends: number;
  timeUs(event: number): Micros;
  kind(event: number): EventKind;
  event(event: number): EventRecord;
  sent(index: number): SentMessageRecord;
  /** Returns the message type of a send. Cheaper than `sent`. */
  typeOf(sent: number): string;
  /** Returns the delivery status of a send. Cheaper than `sent`. */
  fateOf(sent: number): SentMessageRecord['fate'];
  /** True for the second copy of a duplicated message. */
  isCopy(sent: number): boolean;
  /** True if the algorithm counts this message as an election message. */
  isElectionMessage(sent: number): boolean;
  /** True if the message, judged by content alone, is traffic that recurs in a healthy cluster. */
  isRoutine(sent: number): boolean;
  /** Returns the number of messages that the events before this one sent. */
  countSendsBefore(event: number): number;
  /** False for an event that only handles routine traffic, and changes no role, leader or link. */
  isNotable(event: number): boolean;
  /** Returns the nearest notable event, starting at `from` in the direction `by`, or -1. */
  findNotable(from: number, by: 1 | -1): number;
  /** Returns the number of events at or before time `us`. */
  countAt(us: Micros): number;
  /**
   * Returns the index of the message that the event delivers, drops or queues. Returns -1 for other
   * events.
   */
  messageOf(event: number): number;
  /** Index of the acting node among all actors; -1 for commands. */
  actorOf(event: number): number;
}

/** A period during which one node was the established leader. */
export interface LeadershipPeriod {
  readonly leader: NodeId;
  readonly attempt: Attempt;
  readonly fromEvent: number;
  readonly fromUs: Micros;
  /** The event at which the leadership ended. Null if the node is still the leader. */
  readonly toEvent: number | null;
  readonly toUs: Micros | null;
}

export interface Election {
  readonly startEvent: number;
  readonly startUs: Micros;
  /**
   * The node that started the election by losing its leader. Null if the election began at startup
   * or because a leadership ended.
   */
  readonly opener: NodeId | null;
  readonly electedUs: Micros | null;
  readonly endEvent: number | null;
  readonly endUs: Micros | null;
  readonly winner: NodeId | null;
  readonly rounds: number;
}

/** A period during which a running node believed that it was the leader. */
export interface LeadershipClaim {
  readonly node: NodeId;
  readonly fromUs: Micros;
  readonly toUs: Micros | null;
}

/** An entry in the command log. `outcome` is null until the command is executed. */
export interface CommandRecord {
  readonly index: number;
  readonly command: Command;
  readonly us: Micros;
  readonly origin: 'script' | 'hand';
  readonly outcome: {
    readonly event: number;
    readonly us: Micros;
    readonly targets: readonly NodeId[];
    readonly effect: 'done' | 'missed';
    readonly why: CommandSkipReason | '';
    /** The index of the affected message, if the command acts on a single message. */
    readonly message?: number;
  } | null;
}

/** The journal of a workload's panels, or of the clients' requests, after the event with this number. */
export interface JournalChange {
  readonly event: number;
  readonly journal: unknown;
}

export interface RecordedRunView {
  readonly algorithm: Algorithm;
  /** The state of all nodes and links at the current playback position. */
  readonly world: WorldView;
  readonly playhead: Playhead;
  readonly trace: TraceView;
  readonly facts: readonly Fact[];
  readonly statusChanges: readonly StatusChange[];
  readonly journalChanges: readonly JournalChange[];
  readonly leadershipPeriods: readonly LeadershipPeriod[];
  readonly elections: readonly Election[];
  readonly selfBeliefs: readonly LeadershipClaim[];
  readonly commands: readonly CommandRecord[];
  /** Recomputes the details of one event by replay. Throws RangeError outside [0, trace.length). */
  step(event: number): Step;
  /**
   * Incremented whenever part of the run is replaced: by a user action in the past, an undo or
   * `open`.
   */
  readonly revision: number;
}
