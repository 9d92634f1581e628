/**
 * Schemas for the primitive values of a scenario: numbers, times, ranges, text, IDs and command
 * targets. Each reports what it expected, independently of the key it is used for.
 */
import type { Range, Targets } from './types';
import type { Field, Say } from './field';
import type { PathStep } from './problems';
import {
  FORBIDDEN_KEYS,
  LABEL_POINTS_MAX,
  NODE_ID_CHARACTERS_MAX,
  TARGETS_MAX,
  TIME_MS_MAX,
  TIME_MS_MIN,
} from './limits';
import { field } from './field';
import { meant } from './nearest';
import { oneOf, quote } from './problems';

/** Takes and returns milliseconds, rounded to three decimals. */
export function wholeUs(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}

/** Inclusive bounds of a number. `whole` requires an integer. */
export interface Bounds {
  readonly min: number;
  readonly max: number;
  readonly whole?: boolean;
  /** The value is in milliseconds and is rounded to the nearest microsecond. */
  readonly ms?: boolean;
}

/** Returns the number if it is within bounds. Otherwise reports a problem and returns undefined. */
export function readNumber(
  value: unknown,
  { min, max, whole = false, ms = false }: Bounds,
  say: Say,
  path: readonly PathStep[] = [],
): number | undefined {
  const kind = whole ? 'a whole number' : ms ? 'a number of milliseconds' : 'a number';
  const hint = `Use ${kind} from ${min} to ${max}.`;
  if (typeof value !== 'number')
    return say(`Expected ${kind}, but found ${quote(value)}.`, hint, path);
  if (whole && !Number.isInteger(value)) return say(`${value} is not a whole number.`, hint, path);
  const exact = ms ? wholeUs(value) : value;
  if (exact < min) return say(`${value} is too small.`, hint, path);
  if (exact > max) return say(`${value} is too large.`, hint, path);
  return exact === 0 ? 0 : exact;
}

/**
 * Accepts a number or [lo, hi] with lo <= hi. Otherwise reports a problem and returns undefined.
 */
export function readRange(value: unknown, bounds: Bounds, say: Say): Range | undefined {
  if (!Array.isArray(value)) {
    if (typeof value === 'number') return readNumber(value, bounds, say);
    const what = `Expected a number or a range [low, high], but found ${quote(value)}.`;
    return say(what, 'Use a value such as 10 or [5, 15].');
  }
  if (value.length !== 2) {
    return say(
      `A range must have two numbers, but this one has ${value.length}.`,
      'Use the form [low, high].',
    );
  }
  const low = readNumber(value[0], bounds, say, [0]);
  const high = readNumber(value[1], bounds, say, [1]);
  if (low === undefined || high === undefined) return undefined;
  if (low > high) {
    return say(`The range [${low}, ${high}] is empty.`, 'Put the smaller number first.');
  }
  return [low, high];
}

export function numberIn(bounds: Bounds): Field<number> {
  return field((value, say) => readNumber(value, bounds, say));
}

export function wholeIn(min: number, max: number): Field<number> {
  return numberIn({ min, max, whole: true });
}

/** Times of up to four hours. The minimum is 0, or one microsecond for `POSITIVE_TIME_BOUNDS`. */
export const TIME: Bounds = { min: 0, max: TIME_MS_MAX, ms: true };
export const TIME_NOT_ZERO: Bounds = { min: TIME_MS_MIN, max: TIME_MS_MAX, ms: true };

/** Schema for a number or a [lo, hi] range within `bounds`. */
export function rangeIn(bounds: Bounds): Field<Range> {
  return field((value, say) => readRange(value, bounds, say));
}

export const flag: Field<boolean> = field((value, say) =>
  typeof value === 'boolean'
    ? value
    : say(
        `Expected true or false, but found ${quote(value)}.`,
        'Use true or false, without quotes.',
      ),
);

/** Schema for one of `words`, ignoring case and surrounding whitespace. */
export function wordOf<const W extends string>(words: readonly W[]): Field<W> {
  return field((value, say) => {
    const word = typeof value === 'string' ? meant(value, words) : null;
    const hint = `Use ${oneOf(words)}.`;
    return word ?? say(`${quote(value)} is not a valid value.`, hint);
  });
}

/**
 * Control characters are not allowed in text, except for line breaks and tabs in multiline text.
 */
const CONTROLS = /[\p{Cc}]/u;
const CONTROLS_BUT_LINES = /[^\P{Cc}\n\r\t]/u;

/** Accepts a string of at most `max` code points. */
export function readText(
  value: unknown,
  max: number,
  lines: boolean,
  say: Say,
): string | undefined {
  if (typeof value !== 'string') {
    return say(`Expected a string, but found ${quote(value)}.`, 'Put the value in double quotes.');
  }
  // A code point takes at least one code unit, so short strings need no counting.
  const points = value.length <= max ? value.length : countPoints(value, max);
  if (points > max) {
    return say(`This text is longer than ${max} characters.`, `Use at most ${max} characters.`);
  }
  if ((lines ? CONTROLS_BUT_LINES : CONTROLS).test(value)) {
    return say(`${quote(value)} contains a control character.`, 'Remove the invisible character.');
  }
  return value;
}

/** Counts the code points of `text`, stopping as soon as the count exceeds `max`. */
function countPoints(text: string, max: number): number {
  let points = 0;
  for (const _ of text) if (++points > max) break;
  return points;
}

/** `max` is in code points. */
export function textOf(max: number = LABEL_POINTS_MAX): Field<string> {
  return field((value, say) => readText(value, max, false, say));
}

export function proseOf(max: number): Field<string> {
  return field((value, say) => readText(value, max, true, say));
}

/** Roles that a command can target in place of a node ID. */
export const ROLES = ['leader', 'follower', 'any', 'crashed', 'rest'] as const;
/**
 * Targets the leading replica of the coordination service that the candidates use. Matches no node
 * if there is none.
 */
export const STORE_LEADER = 'store-leader';
/** Role names and prototype keys cannot be used as node IDs. */
const RESERVED: readonly string[] = [...ROLES, STORE_LEADER, ...FORBIDDEN_KEYS];
const NAME = /^[A-Za-z][A-Za-z0-9_-]*$/;

/** Accepts a short identifier that is not a reserved word. */
export function readNodeId(value: unknown, say: Say): string | undefined {
  const hint =
    'Start with a letter and use only letters, digits, hyphens and underscores, as in n1.';
  if (typeof value !== 'string' || !NAME.test(value)) {
    return say(`${quote(value)} is not a valid node ID.`, hint);
  }
  if (value.length > NODE_ID_CHARACTERS_MAX) {
    return say(
      `The ID ${quote(value)} is too long.`,
      `Use at most ${NODE_ID_CHARACTERS_MAX} characters.`,
    );
  }
  if (RESERVED.includes(value)) {
    return say(`${quote(value)} is a reserved word and cannot be used as a node ID.`, hint);
  }
  return value;
}

export const nodeId: Field<string> = field(readNodeId);

/**
 * A command ID must start with a letter, because a number would be confused with a command's index.
 */
export const commandId: Field<string> = field((value, say) => {
  const text = readText(value, LABEL_POINTS_MAX, false, say);
  if (text === undefined || NAME.test(text)) return text;
  return say(
    `${quote(text)} is not a valid command ID.`,
    'Start with a letter and use only letters, digits, hyphens and underscores, as in first-crash.',
  );
});

/** Checks only the syntax of a node ID or role. The semantic checks verify that the node exists. */
function readTarget(value: unknown, say: Say, path: readonly PathStep[]): string | undefined {
  if (typeof value === 'string' && NAME.test(value) && value.length <= NODE_ID_CHARACTERS_MAX) {
    return value;
  }
  return say(
    `${quote(value)} is not a valid node ID or role.`,
    `Use a node ID such as n1, or a role: ${oneOf(ROLES)}.`,
    path,
  );
}

/** Accepts a non-empty list of node IDs and roles. */
function readTargetList(value: readonly unknown[], say: Say): string[] | undefined {
  if (value.length === 0) return say('The list is empty.', 'Add at least one node or role.');
  if (value.length > TARGETS_MAX) {
    return say(`The list has more than ${TARGETS_MAX} entries.`, 'List each node only once.');
  }
  const targets: string[] = [];
  for (const [index, item] of value.entries()) {
    const target = readTarget(item, say, [index]);
    if (target === undefined) return undefined;
    targets.push(target);
  }
  return targets;
}

/** Schema for a node ID or role, or a list of them. */
export const targets: Field<Targets> = field((value, say) =>
  Array.isArray(value) ? readTargetList(value, say) : readTarget(value, say, []),
);

export const targetList: Field<string[]> = field((value, say) =>
  Array.isArray(value)
    ? readTargetList(value, say)
    : say(`Each group must be a list, not ${quote(value)}.`, 'Use a list such as ["n1", "n2"].'),
);
