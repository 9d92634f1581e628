/**
 * Types of the lesson document, which is played scene by scene. The built-in course, lectures and
 * student exercises all use this format.
 */
import type { NodeId } from '../engine/protocol';
import type { Goal, Scenario } from '../scenario/types';

/** The current lesson format version. */
export type LessonFormatVersion = 1;

export interface Lesson {
  readonly v: LessonFormatVersion;
  readonly title: string;
  /** A one- or two-sentence summary, shown before the first scene. */
  readonly about?: string;
  readonly scenes: readonly LessonScene[];
  /**
   * Closing text, shown after the last scene. Plain text with `**bold**`, one paragraph per line.
   */
  readonly end?: string;
}

/**
 * A run, or a time range of one, with its explanation, question and task. `say`, `text`, `because`,
 * `hint` and `notes` are plain text with `**bold**`, glossary terms and placeholders such as
 * `{{downtimeMs}}` and `{{leader}}`.
 */
export interface LessonScene {
  readonly title: string;
  /**
   * Title of a lesson section that starts at this scene and continues until the next scene with a
   * `part`.
   */
  readonly part?: string;
  /** A scenario library ID such as `raft/old-leader`, or an inline scenario. */
  readonly scenario: string | Scenario;
  /** Comparison clusters. A cluster without its own commands inherits the faults of `scenario`. */
  readonly beside?: readonly Scenario[];
  /** Position at which the scene opens, paused. Defaults to 0 ms. */
  readonly from?: SceneBoundary;
  /**
   * Position at which playback stops; later events are never shown. Defaults to the end of the run.
   */
  readonly until?: SceneBoundary;
  readonly say?: string;
  readonly ask?: LessonQuestion;
  readonly task?: LessonTask;
  /** Instructor notes, never shown to the class. */
  readonly notes?: string;
  readonly show?: SceneViewSettings;
}

/**
 * Where a scene starts or ends: a fixed time, or the first event that satisfies a condition. The
 * start is searched for from 0 ms, and the end from the start.
 */
export type SceneBoundary = { readonly atMs: number } | Goal;

export interface LessonQuestion {
  readonly text: string;
  readonly options: readonly AnswerOption[];
}

export interface AnswerOption {
  readonly text: string;
  /**
   * The option is correct if this goal holds between `from` and `until`. Exactly one option must be
   * correct.
   */
  readonly right: Goal;
  /** Explanation shown after the answer is revealed. */
  readonly because: string;
  /** Title of a scene in this lesson that explains the answer. */
  readonly see?: string;
}

/** An exercise that the learner solves by acting on the simulation. */
export interface LessonTask {
  readonly text: string;
  /** The condition that solves the task, evaluated from the start of the scene. */
  readonly goal: Goal;
  /** Maximum number of user actions allowed. */
  readonly atMost?: number;
  readonly hint?: string;
  /**
   * Explanation shown once the task is solved. Its placeholders are filled from the learner's run
   * up to that point.
   */
  readonly done?: string;
}

/** View settings applied when a scene opens. */
export interface SceneViewSettings {
  readonly select?: NodeId;
  readonly messages?: 'focus' | 'all';
  /** Playback speed in virtual ms per wall-clock second. Defaults to Auto. */
  readonly pace?: number;
}
