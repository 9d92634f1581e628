/**
 * Formats validation problems as a path, a message and a hint, at most 300 characters in total.
 * Text quoted from a document is truncated, and its invisible characters are escaped.
 */
import type { Problem, Result } from '../types';
import { MAX_VALIDATION_MESSAGE_LENGTH, MAX_REPORTED_VALIDATION_PROBLEMS } from '../limits';

const MAX_PATH_LENGTH = 60;
const MAX_HINT_LENGTH = 100;
const MAX_QUOTE_LENGTH = 24;

/** An object key or a zero-based list index. */
export type PathSegment = string | number;

/**
 * Truncates text to `max` characters, including the ellipsis, without splitting a surrogate pair.
 */
export function truncateWithEllipsis(text: string, max: number): string {
  if (text.length <= max) return text;
  const end = /[\ud800-\udbff]/.test(text.charAt(max - 2)) ? max - 2 : max - 1;
  return `${text.slice(0, end)}…`;
}

/**
 * Matches characters that are invisible or change the text direction. Messages show them as code
 * point escapes.
 */
const INVISIBLE_CHARACTER = /[\p{Cc}\p{Cf}\p{Cs}\p{Co}\p{Zl}\p{Zp}]/gu;

/** Truncates untrusted text and escapes its invisible characters, for use in an error message. */
export function sanitizeForErrorMessage(text: string): string {
  const escaped = truncateWithEllipsis(text, MAX_QUOTE_LENGTH).replace(
    INVISIBLE_CHARACTER,
    (character) => `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`,
  );
  return truncateWithEllipsis(escaped, 2 * MAX_QUOTE_LENGTH);
}

/**
 * Formats a document value for an error message. Strings are truncated and quoted, and lists and
 * objects are named by type.
 */
export function formatValueForErrorMessage(value: unknown): string {
  if (typeof value === 'string') return `"${sanitizeForErrorMessage(value)}"`;
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (value === null) return 'null';
  if (value === undefined) return 'nothing';
  return Array.isArray(value) ? 'a list' : typeof value === 'object' ? 'an object' : 'a value';
}

/**
 * Formats a path such as `commands[2].node`. Keys that are not identifiers are quoted:
 * `links["n1>n2"]`.
 */
export function formatJsonPath(path: readonly PathSegment[]): string {
  let text = '';
  for (const step of path) {
    if (typeof step === 'number') text += `[${step}]`;
    else if (/^[A-Za-z][A-Za-z0-9_]{0,23}$/.test(step)) text += text === '' ? step : `.${step}`;
    else text += `["${sanitizeForErrorMessage(step)}"]`;
  }
  return text;
}

/**
 * Creates a problem, truncated to the length limit. `problem` says what is wrong and `hint` how to
 * fix it.
 */
export function createValidationProblem(
  path: readonly PathSegment[] | string,
  problem: string,
  hint: string,
): Problem {
  const where = truncateWithEllipsis(
    typeof path === 'string' ? path : formatJsonPath(path),
    MAX_PATH_LENGTH,
  );
  const advice = truncateWithEllipsis(hint, MAX_HINT_LENGTH);
  const remainingLength = MAX_VALIDATION_MESSAGE_LENGTH - where.length - advice.length;
  return { path: where, problem: truncateWithEllipsis(problem, remainingLength), hint: advice };
}

/** Returns a failed result with at most `MAX_REPORTED_VALIDATION_PROBLEMS` problems. */
export function failWithProblems<T>(problems: readonly Problem[]): Result<T> {
  return { ok: false, problems: problems.slice(0, MAX_REPORTED_VALIDATION_PROBLEMS) };
}

/** Returns a failed result with a single problem. */
export function failWithProblem<T>(
  path: readonly PathSegment[] | string,
  problem: string,
  hint: string,
): Result<T> {
  return failWithProblems([createValidationProblem(path, problem, hint)]);
}

/** Formats up to eight words as `a, b or c`, for use in hints. */
export function formatOrList(words: readonly string[]): string {
  const listed = words.slice(0, 8).map(sanitizeForErrorMessage);
  if (words.length > listed.length) return `${listed.join(', ')}, among others`;
  const last = listed.pop() ?? '';
  return listed.length === 0 ? last : `${listed.join(', ')} or ${last}`;
}
