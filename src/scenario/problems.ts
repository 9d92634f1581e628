/**
 * Formats validation problems as a path, a message and a hint, at most 300 characters in total.
 * Text quoted from a document is truncated, and its invisible characters are escaped.
 */
import type { Problem, Result } from './types';
import { PROBLEM_CHARACTERS_MAX, PROBLEMS_MAX } from './limits';

const PATH_CHARACTERS_MAX = 60;
const HINT_CHARACTERS_MAX = 100;
const QUOTE_CHARACTERS_MAX = 24;

/** An object key or a zero-based list index. */
export type PathStep = string | number;

/**
 * Truncates text to `max` characters, including the ellipsis, without splitting a surrogate pair.
 */
export function clip(text: string, max: number): string {
  if (text.length <= max) return text;
  const end = /[\ud800-\udbff]/.test(text.charAt(max - 2)) ? max - 2 : max - 1;
  return `${text.slice(0, end)}…`;
}

/**
 * Matches characters that are invisible or change the text direction. Messages show them as code
 * point escapes.
 */
const UNSEEN = /[\p{Cc}\p{Cf}\p{Cs}\p{Co}\p{Zl}\p{Zp}]/gu;

/** Truncates untrusted text and escapes its invisible characters, for use in an error message. */
export function shown(text: string): string {
  const spelt = clip(text, QUOTE_CHARACTERS_MAX).replace(
    UNSEEN,
    (letter) => `\\u{${(letter.codePointAt(0) ?? 0).toString(16)}}`,
  );
  return clip(spelt, 2 * QUOTE_CHARACTERS_MAX);
}

/**
 * Formats a document value for an error message. Strings are truncated and quoted, and lists and
 * objects are named by type.
 */
export function quote(value: unknown): string {
  if (typeof value === 'string') return `"${shown(value)}"`;
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (value === null) return 'null';
  if (value === undefined) return 'nothing';
  return Array.isArray(value) ? 'a list' : typeof value === 'object' ? 'an object' : 'a value';
}

/**
 * Formats a path such as `commands[2].node`. Keys that are not identifiers are quoted:
 * `links["n1>n2"]`.
 */
export function pathText(path: readonly PathStep[]): string {
  let text = '';
  for (const step of path) {
    if (typeof step === 'number') text += `[${step}]`;
    else if (/^[A-Za-z][A-Za-z0-9_]{0,23}$/.test(step)) text += text === '' ? step : `.${step}`;
    else text += `["${shown(step)}"]`;
  }
  return text;
}

/**
 * Creates a problem, truncated to the length limit. `problem` says what is wrong and `hint` how to
 * fix it.
 */
export function problemAt(
  path: readonly PathStep[] | string,
  problem: string,
  hint: string,
): Problem {
  const where = clip(typeof path === 'string' ? path : pathText(path), PATH_CHARACTERS_MAX);
  const advice = clip(hint, HINT_CHARACTERS_MAX);
  const room = PROBLEM_CHARACTERS_MAX - where.length - advice.length;
  return { path: where, problem: clip(problem, room), hint: advice };
}

/** Returns a failed result with at most `MAX_REPORTED_PROBLEMS` problems. */
export function refuse<T>(problems: readonly Problem[]): Result<T> {
  return { ok: false, problems: problems.slice(0, PROBLEMS_MAX) };
}

/** Returns a failed result with a single problem. */
export function refuseAt<T>(
  path: readonly PathStep[] | string,
  problem: string,
  hint: string,
): Result<T> {
  return refuse([problemAt(path, problem, hint)]);
}

/** Formats up to eight words as `a, b or c`, for use in hints. */
export function oneOf(words: readonly string[]): string {
  const few = words.slice(0, 8).map(shown);
  if (words.length > few.length) return `${few.join(', ')}, among others`;
  const last = few.pop() ?? '';
  return few.length === 0 ? last : `${few.join(', ')} or ${last}`;
}
