/** Every cap of a lesson that a scenario does not have already, in one place. */

/** Most scenes of one lesson, and options of one question. */
export const SCENES_MAX = 200;
export const OPTIONS_MAX = 8;
/** Most goals inside one `all`, `any` or `then`, and how deep these may stand in one another. */
export const GOALS_MAX = 12;
export const GOAL_DEPTH_MAX = 5;
/** Largest figure that a goal may name. */
export const FIGURE_MAX = 1_000_000_000;
/** Most commands by hand that a task may allow. */
export const ACTS_MAX = 100;
/** How long a scene goes on, in ms, where neither it nor its scenario says when it ends. */
export const SCENE_MS = 10_000;
/** How far a scene is searched for an event that it waits for, in ms from where the search begins. */
export const SEARCH_MS = 60_000;
/** Most answers that are judged at a time, and most events that the run of one may have. */
export const ANSWERS_MAX = 2_000;
export const ANSWER_EVENTS_MAX = 200_000;
/** Largest file of answers: the emails of a whole course. */
export const ANSWERS_BYTES_MAX = 32 * 1024 * 1024;
