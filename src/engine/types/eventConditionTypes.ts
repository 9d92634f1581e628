/** Conditions on events, with which an algorithm marks the highlights of its scenarios. */
import type { NodeId } from './valueTypes';

/**
 * The kinds of event that a condition can wait for. The session module defines how each is
 * detected.
 */
export type EventConditionName =
  | 'grants'
  | 'stands'
  | 'seated'
  | 'unseated'
  | 'election'
  | 'rivals'
  | 'broken'
  | 'crashes'
  | 'acts'
  | 'delivered'
  | 'lost'
  | 'waits'
  | 'applies';

/** A condition that is met by an event of a given kind. */
export interface EventCondition {
  readonly when: EventConditionName;
  /** Matches only events at these nodes. Defaults to any node. */
  readonly node?: NodeId | readonly NodeId[];
  /** The message type to match, for conditions on messages. */
  readonly type?: string;
  /** Rule ID, for the `applies` condition. */
  readonly rule?: string;
  /** Property ID, for the `broken` condition in a lesson. Defaults to any property. */
  readonly property?: string;
  /** Matches only the nth such event. By default, every one matches. */
  readonly nth?: number;
  /** Ignores events before this time. */
  readonly afterMs?: number;
}

/** The event that a scenario is meant to demonstrate. */
export interface ScenarioHighlight extends EventCondition {
  /**
   * Caption shown when the event occurs, for cases where the default caption is not clear enough.
   */
  readonly say?: string;
  /** Earlier events that lead up to this one, such as the panels of a figure. Each is highlighted too. */
  readonly steps?: readonly Omit<ScenarioHighlight, 'steps'>[];
}
