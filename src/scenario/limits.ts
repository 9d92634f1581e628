/**
 * Size and value limits for scenario documents. All limits are constants, so untrusted input can
 * never raise one.
 */

/** Maximum length of a generated link fragment, in characters, including `#s=`. */
export const MAX_ENCODED_LINK_LENGTH = 8_000;
/** Longer links still work, but the user is advised to share a file instead. */
export const RECOMMENDED_MAX_LINK_LENGTH = 2_000;
/** The maximum length, in characters, of a URL fragment that the app will open. */
export const MAX_ACCEPTED_FRAGMENT_LENGTH = 32_768;
/** Maximum decompressed size of a link. Enforced during decompression. */
export const MAX_INFLATED_BYTES = 256 * 1024;
/** Maximum size of a scenario file, in UTF-8 bytes. */
export const MAX_SCENARIO_FILE_BYTES = 2 * 1024 * 1024;
/** Maximum nesting depth of objects and lists. */
export const MAX_JSON_DEPTH = 16;
export const MAX_LIST_ITEMS = 10_000;
/** Large enough for the 2,450 directed links between 50 nodes. */
export const MAX_OBJECT_KEYS = 5_000;

export const MAX_NODES = 50;
export const MAX_COMMANDS = 10_000;
/**
 * The maximum number of nodes and roles that one command can target. This allows for every node and
 * role, with some duplicates.
 */
export const MAX_COMMAND_TARGETS = 100;
export const MAX_INITIAL_LOG_ENTRIES = 10_000;
/** Upper bound for terms, attempts, priorities and similar integers in a document. */
export const MAX_DOCUMENT_INTEGER = 1_000_000;
export const MAX_COMPARED_CLUSTERS = 6;
/** Maximum number of playback hints in a scenario's `watch` list. */
export const MAX_PLAYBACK_HINTS = 50;
export const MAX_COMMENTS = 50;

/** The maximum length of a single-line label. */
export const MAX_LABEL_CODE_POINTS = 80;
export const MAX_SENTENCE_CODE_POINTS = 400;
export const MAX_DESCRIPTION_CODE_POINTS = 2_000;
export const MAX_NOTES_CODE_POINTS = 10_000;
export const MAX_PROGRAM_CODE_POINTS = 100_000;
/** A node ID must fit inside the node's drawing. */
export const MAX_NODE_ID_LENGTH = 16;

/** The smallest nonzero time: one microsecond. */
export const MIN_TIME_MS = 0.001;
/** The maximum time or duration: four hours. */
export const MAX_TIME_MS = 4 * 60 * 60 * 1000;
/** Maximum clock drift in either direction, in parts per million. */
export const MAX_CLOCK_DRIFT_PPM = 500_000;
/** The kernel stops a run that has more than this many events at one timestamp. */
export const MAX_EVENTS_PER_TIMESTAMP = 10_000;
export const MAX_EVENTS_PER_RUN = 5_000_000;
/** The largest per-link message number that a command may refer to. */
export const MAX_MESSAGE_NUMBER = 100_000_000;
/** The slowest playback speed, in simulated milliseconds per real second. */
export const MIN_PLAYBACK_SPEED = 0.001;
export const MAX_PLAYBACK_SPEED = 1_000_000;

/** Keys that are always rejected because they could reach an object's prototype. */
export const PROTOTYPE_POLLUTION_KEYS: readonly string[] = [
  '__proto__',
  'constructor',
  'prototype',
];

/** Maximum number of validation problems reported at once. */
export const MAX_REPORTED_VALIDATION_PROBLEMS = 20;
/** Maximum combined length of a problem's path, message and hint, in characters. */
export const MAX_VALIDATION_MESSAGE_LENGTH = 300;
