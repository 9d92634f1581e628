/**
 * Schema combinators with readable error messages. A thin layer over zod that tracks paths and
 * rebuilds every value, so that no input object is passed through.
 */
import * as z from 'zod/mini';
import type { PathSegment } from '../validation/validationProblems';
import { MAX_REPORTED_VALIDATION_PROBLEMS } from '../limits';
import { formatValueForErrorMessage } from '../validation/validationProblems';

/**
 * Reports a problem with the current value, or with the part of it at `path`. Returns undefined so
 * that a parser can `return report(...)`.
 */
export type ProblemReporter = (
  problem: string,
  hint: string,
  path?: readonly PathSegment[],
) => undefined;

/** A schema whose output type is `T`. */
export type FieldSchema<T> = z.ZodMiniType<T>;

type Issues = z.core.ParsePayload['issues'];

/** Creates a reporter that appends to the zod issues of one value. */
function createReporter(issues: Issues, input: unknown): ProblemReporter {
  return (message, hint, path = []) => {
    issues.push({ code: 'custom', message, params: { hint }, path: [...path], input });
    return undefined;
  };
}

/** Parses a nested value with its own schema, and prefixes the paths of its issues with `path`. */
function parseNested<T>(
  schema: FieldSchema<T>,
  value: unknown,
  issues: Issues,
  path: readonly PathSegment[],
): T | undefined {
  const read = z.safeParse(schema, value, { reportInput: true });
  if (read.success) return read.data;
  for (const issue of read.error.issues) {
    issues.push({ ...issue, path: [...path, ...issue.path], input: issue.input } as Issues[number]);
  }
  return undefined;
}

/**
 * Creates a schema from a function that returns the parsed value, or calls `report` and returns
 * undefined.
 */
function createSchema<T>(
  read: (value: unknown, report: ProblemReporter, issues: Issues) => T | undefined,
): FieldSchema<T> {
  return z.pipe(
    z.unknown(),
    z.transform((value: unknown, { issues }) => {
      const report = createReporter(issues, value);
      const result =
        value === undefined
          ? report(
              'A required key is missing.',
              'Add this key. A file saved by Conclave shows the expected format.',
            )
          : read(value, report, issues);
      // The result is undefined only if a problem was reported, in which case zod discards it.
      return result as T;
    }),
  );
}

/** Creates a schema from a function that parses the value directly. */
export function customSchema<T>(
  read: (value: unknown, report: ProblemReporter) => T | undefined,
): FieldSchema<T> {
  return createSchema<T>(read);
}

/**
 * Creates a schema that calls `pick` to choose a schema for each value. If none fits, `pick`
 * reports a problem and returns undefined.
 */
export function selectSchemaByValue<T>(
  pick: (value: unknown, report: ProblemReporter) => FieldSchema<T> | undefined,
): FieldSchema<T> {
  return createSchema<T>((value, report, issues) => {
    const chosen = pick(value, report);
    return chosen === undefined ? undefined : parseNested(chosen, value, issues, []);
  });
}

/**
 * Schema for a list of `min` to `max` items. `what` is the plural noun used in error messages.
 * Parsing stops at the problem limit, so a long invalid list costs no more than a short one.
 */
export function listSchema<T>(
  item: FieldSchema<T>,
  min: number,
  max: number,
  what: string,
): FieldSchema<T[]> {
  return createSchema<T[]>((value, report, issues) => {
    if (!Array.isArray(value)) {
      return report(
        `Expected a list of ${what}, but found ${formatValueForErrorMessage(value)}.`,
        'Put the items in square brackets.',
      );
    }
    if (value.length < min)
      return report(`There are too few ${what} (${value.length}).`, `Provide at least ${min}.`);
    if (value.length > max) {
      return report(`There are too many ${what} (${value.length}).`, `Use at most ${max}.`);
    }
    const list: T[] = [];
    for (let at = 0; at < value.length && issues.length <= MAX_REPORTED_VALIDATION_PROBLEMS; at++) {
      const read = parseNested(item, value[at], issues, [at]);
      if (read !== undefined) list.push(read);
    }
    return list;
  });
}

/** Schema for a list of exactly two items. `what` is the plural noun used in error messages. */
export function pairSchema<T>(item: FieldSchema<T>, what: string): FieldSchema<[T, T]> {
  const pair = z.tuple([item, item]);
  return selectSchemaByValue<[T, T]>((value, report) =>
    Array.isArray(value) && value.length === 2
      ? pair
      : report(`Expected a list of two ${what}.`, 'Use the form [first, second].'),
  );
}

/** Schema for an object whose keys all match `key` and whose values all match `value`. */
export function recordSchema<T>(
  key: FieldSchema<string>,
  value: FieldSchema<T>,
): FieldSchema<{ [key: string]: T }> {
  return createSchema<{ [key: string]: T }>((given, report, issues) => {
    if (typeof given !== 'object' || given === null || Array.isArray(given)) {
      return report(
        `Expected an object, but found ${formatValueForErrorMessage(given)}.`,
        'Use the form {"key": value}.',
      );
    }
    const result: { [key: string]: T } = {};
    for (const [name, item] of Object.entries(given)) {
      const known = parseNested(key, name, issues, [name]);
      const read = parseNested(value, item, issues, [name]);
      if (known !== undefined && read !== undefined) result[known] = read;
    }
    return result;
  });
}
