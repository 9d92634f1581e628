/**
 * Types of the lesson document. A lesson is a sequence of steps, called scenes. The built-in
 * course, lectures and student exercises all use this format.
 */
import type { NodeId } from '../engine/protocol';
import type { Goal, Scenario } from '../scenario/types';

/** The current lesson format version. */
export type LessonFormatVersion = 1;

export interface Lesson {
  readonly v: LessonFormatVersion;
  readonly title: string;
  /** A summary of one or two sentences, shown before the lesson starts. */
  readonly about?: string;
  readonly scenes: readonly LessonScene[];
  /**
   * The text shown at the end of the lesson. It supports `**bold**`, and each line is a paragraph.
   */
  readonly end?: string;
}

/**
 * One step of a lesson: a simulation run with its explanation, question and task. Its texts support
 * `**bold**`, glossary terms and placeholders such as `{{leader}}`.
 */
export interface LessonScene {
  readonly title: string;
  /**
   * The title of a lesson section that starts at this step and continues until the next section
   * title.
   */
  readonly part?: string;
  /** A scenario library ID such as `raft/old-leader`, or an inline scenario. */
  readonly scenario: string | Scenario;
  /**
   * Clusters shown beside the main one for comparison. A cluster without its own commands gets the
   * main cluster's faults.
   */
  readonly beside?: readonly Scenario[];
  /** The position in the run at which this lesson step opens, paused. Defaults to 0 ms. */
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
 * Where a lesson step starts or ends: at a fixed time, or at the first event that meets a
 * condition. The search for the end begins at the step's start.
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
  /** The title of the lesson step that explains this answer. */
  readonly see?: string;
}

/** An exercise that the learner solves by acting on the simulation. */
export interface LessonTask {
  readonly text: string;
  /** The condition that solves the task, evaluated from the start of the lesson step. */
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

/** Display settings that are applied when a lesson step opens. */
export interface SceneViewSettings {
  readonly select?: NodeId;
  readonly messages?: 'focus' | 'all';
  /** Playback speed in virtual ms per wall-clock second. Defaults to Auto. */
  readonly pace?: number;
}
