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
  Command,
  CommandAction,
  InFlightMessage,
  Micros,
  PendingEvent,
} from '../engine/protocol';
import type { RunLimitReason } from '../engine/runLimits';
import type { CommandRecord, Playhead, RecordedRunView } from '../measure/types';
import type { PropertyResult } from '../properties/types';
import type { ShareLinkContent, Scenario, ScenarioComment } from '../scenario/types';

/** Read-only access to a run and its playback position. */
export interface RunView extends RecordedRunView {
  readonly scenario: Scenario;
  /** Resolved parameters (microseconds), as handlers read them. */
  readonly params: object;
  /** Replaces "node" before an ID in captions. A worked solution uses the word of its question. */
  readonly nodeWord?: string;
  /**
   * The position up to which the run has been computed. All the records below extend to this point.
   */
  readonly frontier: Playhead;
  /**
   * Returns the property results for the part of the run simulated so far, recomputed on each call.
   */
  findings(): readonly PropertyResult[];
  /** Returns the messages in flight at the playhead, in sending order. */
  flights(): readonly InFlightMessage[];
  /** Returns the upcoming events at the playhead that can be held and released, soonest first. */
  pending(): readonly PendingEvent[];
  /** Recomputes a message with its fields by replay. */
  message(sent: number): AnyMessage;
  /** Minimum, typical and maximum one-way network delay, used to set the playback pace. */
  readonly delayUs: { readonly min: Micros; readonly mean: Micros; readonly max: Micros };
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
}

/** What the user says about a run. An empty name or list removes it. */
export interface RunAnnotations {
  readonly name?: string;
  readonly comments?: readonly ScenarioComment[];
  readonly resultOnly?: readonly string[];
  /** The run's commands, with the IDs to which `comments` and `resultOnly` refer. */
  readonly commands?: readonly Command[];
  /** Set when the comments take the place of the scenario's highlight. */
  readonly dropsHighlight?: boolean;
  /** Set when the user has typed on, so that the change is part of the previous undo step. */
  readonly continuesStep?: boolean;
}

/** Where the application saves a run. All versions of the run share this object, so they move together. */
export interface SavedAs {
  id: string;
  /** The `runId` with which the saved run was reopened. Undo does not go back any further. */
  firstRunId?: number;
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
  /** Changes when another run is opened, but not when this one is edited. Undo restores it. */
  readonly runId: number;
  /** Set by the application. `open` clears it, and undo restores it. */
  savedAs: SavedAs | null;
  /** True if the run is saved, or has comments or `resultOnly`. No edit then drops a command. */
  readonly isOwnWork: boolean;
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
   * Executes a command at the playhead. Later manual commands are dropped, unless `keepsLater` is set
   * or the run `isOwnWork`.
   * A time limit that leaves less than `roomUs` is moved, in the same undo step.
   */
  act(action: CommandAction, roomUs?: Micros, keepsLater?: boolean): UserActionResult;
  /**
   * The later manual commands that the last `act` dropped. Cleared by any other change to the run.
   */
  readonly dropped: readonly Command[];
  /**
   * Replaces all commands, as one undo step, and recomputes the run up to the playback position.
   * Another script or time limit makes it a new `scenario`. Returns false if no command changed.
   */
  amend(commands: readonly Command[], untilMs?: number): boolean;
  /** Changes the name, the comments or `resultOnly`, as one undo step. The events and the playhead stay. */
  annotate(changes: RunAnnotations): void;
  /** Returns a function that brings back the run, the playhead and the undo history as they are now. */
  bookmark(): () => void;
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
export type {
  CommandRecord,
  Election,
  JournalChange,
  LeadershipClaim,
  LeadershipPeriod,
  Playhead,
  TraceView,
} from '../measure/types';
