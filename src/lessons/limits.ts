/** Limits that apply to lessons in addition to the scenario limits. */

/** Maximum number of scenes per lesson and of options per question. */
export const MAX_SCENES_PER_LESSON = 200;
export const MAX_ANSWER_OPTIONS = 8;
/** Maximum number of goals inside one `all`, `any` or `then`, and their maximum nesting depth. */
export const MAX_SUBGOALS = 12;
export const MAX_GOAL_DEPTH = 5;
/** Maximum value of `atLeast` or `atMost` in a metric goal. */
export const MAX_GOAL_METRIC_BOUND = 1_000_000_000;
/** Maximum number of user actions that a task may allow. */
export const MAX_TASK_ACTIONS = 100;
/** Scene duration when neither the scene nor its scenario specifies an end time. */
export const DEFAULT_SCENE_DURATION_MS = 10_000;
/**
 * Virtual time to simulate while searching for a scene's `from` or `until` condition, measured from
 * the start of the search.
 */
export const CONDITION_SEARCH_LIMIT_MS = 60_000;
/** Maximum number of answers graded at once, and of events in the run of one answer. */
export const MAX_GRADED_ANSWERS = 2_000;
export const MAX_EVENTS_PER_ANSWER = 200_000;
/** Large enough for the emails of an entire course. */
export const MAX_ANSWERS_FILE_BYTES = 32 * 1024 * 1024;
