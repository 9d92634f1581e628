/**
 * Size and value limits for scenario documents. All limits are constants, so untrusted input can
 * never raise one.
 */

/** Maximum length of a generated link fragment, in characters, including `#s=`. */
export const LINK_CHARACTERS_MAX = 8_000;
/** Longer links still work, but the user is advised to share a file instead. */
export const LINK_CHARACTERS_EASY = 2_000;
/** Maximum length of a fragment that is opened, in characters. */
export const FRAGMENT_CHARACTERS_MAX = 32_768;
/** Maximum decompressed size of a link. Enforced during decompression. */
export const INFLATED_BYTES_MAX = 256 * 1024;
/** Maximum size of a scenario file, in UTF-8 bytes. */
export const FILE_BYTES_MAX = 2 * 1024 * 1024;
/** Maximum nesting depth of objects and lists. */
export const DEPTH_MAX = 16;
export const LIST_ITEMS_MAX = 10_000;
/** Large enough for the 2,450 directed links between 50 nodes. */
export const OBJECT_KEYS_MAX = 5_000;

export const NODES_MAX = 50;
export const COMMANDS_MAX = 10_000;
/** Maximum length of a target list. Leaves room for every node and role, with some duplicates. */
export const TARGETS_MAX = 100;
export const LOG_ENTRIES_MAX = 10_000;
/** Upper bound for terms, attempts, priorities and similar integers in a document. */
export const ORDINAL_MAX = 1_000_000;
export const CLUSTERS_MAX = 3;
/** Maximum length of a scenario's `watch` list. */
export const WATCH_MAX = 50;

/** Maximum text lengths. A label is any text displayed on a single line. */
export const LABEL_POINTS_MAX = 80;
export const SENTENCE_POINTS_MAX = 400;
export const ABOUT_POINTS_MAX = 2_000;
export const NOTES_POINTS_MAX = 10_000;
/** A node ID must fit inside the node's drawing. */
export const NODE_ID_CHARACTERS_MAX = 16;

/** The smallest nonzero time: one microsecond. */
export const TIME_MS_MIN = 0.001;
/** The maximum time or duration: four hours. */
export const TIME_MS_MAX = 4 * 60 * 60 * 1000;
/** Maximum clock drift in either direction, in parts per million. */
export const CLOCK_PPM_MAX = 500_000;
/** The kernel stops a run that exceeds either of these event counts. */
export const INSTANT_EVENTS_MAX = 10_000;
export const RUN_EVENTS_MAX = 5_000_000;
/** The largest per-link message number that a command may refer to. */
export const MESSAGES_MAX = 100_000_000;
/** Playback speed limits, in virtual ms per wall-clock second. */
export const PACE_MIN = 0.001;
export const PACE_MAX = 1_000_000;

/** Keys that are always rejected because they could reach an object's prototype. */
export const FORBIDDEN_KEYS: readonly string[] = ['__proto__', 'constructor', 'prototype'];

/** Maximum number of validation problems reported at once. */
export const PROBLEMS_MAX = 20;
/** Maximum combined length of a problem's path, message and hint, in characters. */
export const PROBLEM_CHARACTERS_MAX = 300;
