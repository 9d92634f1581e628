/**
 * Types for reading and controlling a run.
 *
 * `RunView` is read-only access to a run and its playback position, and is all that the UI reads.
 * `Session` adds user actions. All times are simulated.
 */
import type { ProgramErrorDetails } from '../lib/programs/programError';
import type {
  Algorithm,
  AnyMessage,
  Attempt,
  Command,
  CommandAction,
  EventKind,
  EventRecord,
  Fact,
  InFlightMessage,
  LeadershipEndReason,
  Micros,
  NodeId,
  PendingEvent,
  SentMessageRecord,
  Step,
  WorldView,
} from '../engine/protocol';
import type { RunLimitReason } from '../engine/runLimits';
import type { CommandSkipReason } from '../engine/commands/skipReasons';
import type { StatusChange } from '../measure/statusHistory';
import type { PropertyResult } from '../properties/types';
import type { ShareLinkContent, Scenario } from '../scenario/types';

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
  readonly why: LeadershipEndReason | null;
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
  readonly attempt: Attempt;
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

/** The journal of a workload's panels after the event with this number. */
export interface JournalChange {
  readonly event: number;
  readonly journal: unknown;
}

/** Read-only access to a run and its playback position. */
export interface RunView {
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
  /** Resolved parameters (microseconds), as handlers read them. */
  readonly params: object;
  /** The state of all nodes and links at the current playback position. */
  readonly world: WorldView;
  readonly playhead: Playhead;
  /**
   * The position up to which the run has been computed. All the records below extend to this point.
   */
  readonly frontier: Playhead;
  readonly trace: TraceView;
  readonly facts: readonly Fact[];
  readonly statusChanges: readonly StatusChange[];
  readonly journalChanges: readonly JournalChange[];
  readonly leadershipPeriods: readonly LeadershipPeriod[];
  readonly elections: readonly Election[];
  readonly selfBeliefs: readonly LeadershipClaim[];
  readonly commands: readonly CommandRecord[];
  /**
   * Returns the property results for the part of the run simulated so far, recomputed on each call.
   */
  findings(): readonly PropertyResult[];
  /** Returns the messages in flight at the playhead, in sending order. */
  flights(): readonly InFlightMessage[];
  /** Returns the upcoming events at the playhead that can be held and released, soonest first. */
  pending(): readonly PendingEvent[];
  /** Recomputes the details of one event by replay. Throws RangeError outside [0, trace.length). */
  step(event: number): Step;
  /** Recomputes a message with its fields by replay. */
  message(sent: number): AnyMessage;
  /** Minimum, typical and maximum one-way network delay, used to set the playback pace. */
  readonly delayUs: { readonly min: Micros; readonly mean: Micros; readonly max: Micros };
  /**
   * Incremented whenever part of the run is replaced: by a user action in the past, an undo or
   * `open`.
   */
  readonly revision: number;
  /**
   * Set once the run cannot continue, for example at its end time, at a run limit or after an
   * error.
   */
  readonly ended: RunEndInfo | null;
}

/** The reason and time at which a run ended. */
export interface RunEndInfo {
  /** `quiet` means that no events are left. `held` means that all remaining events are on hold. */
  readonly reason: 'until' | RunLimitReason | 'quiet' | 'held' | 'error' | 'programError';
  readonly us: Micros;
  /** The error message, if the run ended because an internal invariant failed. */
  readonly detail: string;
  /** Set if the reason is `programError`: a user's program failed, not the simulator. */
  readonly programError?: ProgramErrorDetails;
}

/** The first event of a run at which a documented difference from the real system took effect. */
export interface TriggeredModelDeviation {
  readonly key: string;
  readonly text: string;
  readonly isRoutine: boolean;
  readonly event: number;
  readonly us: Micros;
}

/** The result of `Session.act`. */
export interface UserActionResult {
  /** Index in the command log. */
  readonly index: number;
  /** The later user commands that were dropped because this action changed the past. */
  readonly dropped: readonly CommandRecord[];
}

/** The change that an undo or a redo applied to. */
export interface UndoableChange {
  readonly kind: 'act' | 'edit';
  readonly action: CommandAction | null;
}

/** A run that the user can play, seek and modify. All times are virtual. */
export interface Session extends RunView {
  /**
   * The documented differences from the real system that have affected the run so far, in event
   * order.
   */
  readonly deviations: readonly TriggeredModelDeviation[];
  /** The highest event count that the playhead has reached in this version of the run. */
  readonly furthestPlayed: number;
  /** Replaces the run with a new scenario. Undo restores the previous run. */
  open(scenario: Scenario, algorithm: Algorithm, at?: number): void;
  /**
   * Advances playback to time `us` or the end of the run. Returns false if it stops early after
   * `eventsMax` events.
   */
  advanceTo(us: Micros, eventsMax: number): boolean;
  /**
   * Simulates up to time `us` without moving the playback position. Returns false if it stops early
   * after `eventsMax` events.
   */
  computeTo(us: Micros, eventsMax: number): boolean;
  /**
   * Discards everything simulated after `position`, which must be at or after the playhead. The
   * same events are recomputed on demand.
   */
  forgetFrom(position: Playhead): void;
  /** Handles exactly one event; false if there is none. */
  stepForward(): boolean;
  /** Steps back exactly one event; false at the start. */
  stepBack(): boolean;
  seekEvent(event: number): void;
  /** Moves the playhead to `us`, simulating further if needed, within the run limits. */
  seekUs(us: Micros): void;
  /**
   * Executes a command at the playhead. Later manual commands are dropped, and scripted commands
   * are kept.
   */
  act(action: CommandAction): UserActionResult;
  /**
   * The later manual commands that the last `act` dropped. Cleared by any other change to the run.
   */
  readonly dropped: readonly Command[];
  /**
   * Replaces all user commands with a new list, sorted by time, as one undo step. Scripted commands
   * are kept. The run is recomputed from the first difference toward the playback position. Returns
   * false if nothing changed.
   */
  amend(manualCommands: readonly Command[]): boolean;
  undo(): UndoableChange | null;
  redo(): UndoableChange | null;
  readonly canUndo: boolean;
  readonly canRedo: boolean;
  /**
   * Returns the trace hash after `event` events, as 32 hexadecimal digits. Defaults to the playback
   * position.
   */
  hashAt(event?: number): string;
  /** Returns the scenario including all commands so far, as stored in a share link or file. */
  toScenario(): Scenario;
  toLink(): ShareLinkContent;
}

export type { InFlightMessage };
