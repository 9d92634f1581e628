/** Limits that apply to lessons in addition to the scenario limits. */

/** Maximum number of scenes per lesson and of options per question. */
export const SCENES_MAX = 200;
export const OPTIONS_MAX = 8;
/** Maximum number of goals inside one `all`, `any` or `then`, and their maximum nesting depth. */
export const GOALS_MAX = 12;
export const GOAL_DEPTH_MAX = 5;
/** Maximum value of `atLeast` or `atMost` in a metric goal. */
export const FIGURE_MAX = 1_000_000_000;
/** Maximum number of user actions that a task may allow. */
export const ACTS_MAX = 100;
/** Scene duration when neither the scene nor its scenario specifies an end time. */
export const SCENE_MS = 10_000;
/**
 * Virtual time to simulate while searching for a scene's `from` or `until` condition, measured from
 * the start of the search.
 */
export const SEARCH_MS = 60_000;
/** Maximum number of answers graded at once, and of events in the run of one answer. */
export const ANSWERS_MAX = 2_000;
export const ANSWER_EVENTS_MAX = 200_000;
/** Large enough for the emails of an entire course. */
export const ANSWERS_BYTES_MAX = 32 * 1024 * 1024;
