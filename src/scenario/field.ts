/**
 * Schema combinators with readable error messages. A thin layer over zod that tracks paths and
 * rebuilds every value, so that no input object is passed through.
 */
import * as z from 'zod/mini';
import type { PathStep } from './problems';
import { PROBLEMS_MAX } from './limits';
import { quote } from './problems';

/**
 * Reports a problem with the current value, or with the part of it at `path`. Returns undefined so
 * that a parser can `return report(...)`.
 */
export type Say = (problem: string, hint: string, path?: readonly PathStep[]) => undefined;

/** A schema whose output type is `T`. */
export type Field<T> = z.ZodMiniType<T>;

type Issues = z.core.ParsePayload['issues'];

/** Creates a reporter that appends to the zod issues of one value. */
function sayInto(issues: Issues, input: unknown): Say {
  return (message, hint, path = []) => {
    issues.push({ code: 'custom', message, params: { hint }, path: [...path], input });
    return undefined;
  };
}

/** Parses a nested value with its own schema, and prefixes the paths of its issues with `path`. */
function readPart<T>(
  schema: Field<T>,
  value: unknown,
  issues: Issues,
  path: readonly PathStep[],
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
function schemaOf<T>(read: (value: unknown, say: Say, issues: Issues) => T | undefined): Field<T> {
  return z.pipe(
    z.unknown(),
    z.transform((value: unknown, { issues }) => {
      const say = sayInto(issues, value);
      const made =
        value === undefined
          ? say(
              'A required key is missing.',
              'Add this key. A file saved by Conclave shows the expected format.',
            )
          : read(value, say, issues);
      // The result is undefined only if a problem was reported, in which case zod discards it.
      return made as T;
    }),
  );
}

/** Creates a schema from a function that parses the value directly. */
export function field<T>(read: (value: unknown, say: Say) => T | undefined): Field<T> {
  return schemaOf<T>(read);
}

/**
 * Creates a schema that delegates to the schema `pick` selects for the value. If none applies,
 * `pick` calls `report` and returns undefined.
 */
export function either<T>(pick: (value: unknown, say: Say) => Field<T> | undefined): Field<T> {
  return schemaOf<T>((value, say, issues) => {
    const chosen = pick(value, say);
    return chosen === undefined ? undefined : readPart(chosen, value, issues, []);
  });
}

/**
 * Schema for a list of `min` to `max` items. `what` is the plural noun used in error messages.
 * Parsing stops at the problem limit, so a long invalid list costs no more than a short one.
 */
export function listOf<T>(item: Field<T>, min: number, max: number, what: string): Field<T[]> {
  return schemaOf<T[]>((value, say, issues) => {
    if (!Array.isArray(value)) {
      return say(
        `Expected a list of ${what}, but found ${quote(value)}.`,
        'Put the items in square brackets.',
      );
    }
    if (value.length < min)
      return say(`There are too few ${what} (${value.length}).`, `Provide at least ${min}.`);
    if (value.length > max) {
      return say(`There are too many ${what} (${value.length}).`, `Use at most ${max}.`);
    }
    const list: T[] = [];
    for (let at = 0; at < value.length && issues.length <= PROBLEMS_MAX; at++) {
      const read = readPart(item, value[at], issues, [at]);
      if (read !== undefined) list.push(read);
    }
    return list;
  });
}

/** Schema for a list of exactly two items. `what` is the plural noun used in error messages. */
export function pairOf<T>(item: Field<T>, what: string): Field<[T, T]> {
  const pair = z.tuple([item, item]);
  return either<[T, T]>((value, say) =>
    Array.isArray(value) && value.length === 2
      ? pair
      : say(`Expected a list of two ${what}.`, 'Use the form [first, second].'),
  );
}

/** Schema for an object whose keys all match `key` and whose values all match `value`. */
export function byKey<T>(key: Field<string>, value: Field<T>): Field<{ [key: string]: T }> {
  return schemaOf<{ [key: string]: T }>((given, say, issues) => {
    if (typeof given !== 'object' || given === null || Array.isArray(given)) {
      return say(`Expected an object, but found ${quote(given)}.`, 'Use the form {"key": value}.');
    }
    const made: { [key: string]: T } = {};
    for (const [name, item] of Object.entries(given)) {
      const known = readPart(key, name, issues, [name]);
      const read = readPart(value, item, issues, [name]);
      if (known !== undefined && read !== undefined) made[known] = read;
    }
    return made;
  });
}
