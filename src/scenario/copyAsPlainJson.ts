/**
 * Deep-copies an untrusted value as plain JSON, without its prototypes, getters or extra
 * properties. Rejects values that JSON cannot represent, and forbidden keys. Does not validate
 * against a schema.
 */
import type { Json } from '../engine/protocol';
import type { Problem, Result } from './types';
import type { PathSegment } from './validation/validationProblems';
import {
  MAX_JSON_DEPTH,
  PROTOTYPE_POLLUTION_KEYS,
  MAX_LIST_ITEMS,
  MAX_OBJECT_KEYS,
  MAX_REPORTED_VALIDATION_PROBLEMS,
} from './limits';
import {
  createValidationProblem,
  formatValueForErrorMessage,
  failWithProblems,
} from './validation/validationProblems';

const LONE_SURROGATE = /\p{Cs}/u;

class JsonCopier {
  readonly problems: Problem[] = [];
  private readonly path: PathSegment[] = [];

  copy(value: unknown, depth: number): Json {
    if (typeof value === 'string') return this.text(value);
    if (typeof value === 'number') return this.number(value);
    if (typeof value === 'boolean' || value === null) return value;
    if (typeof value !== 'object') {
      return this.report(
        'This value cannot be represented in JSON.',
        'Use only strings, numbers, lists and objects.',
      );
    }
    if (depth >= MAX_JSON_DEPTH) {
      return this.report(
        `The data is nested more than ${MAX_JSON_DEPTH} levels deep.`,
        'Reduce the nesting.',
      );
    }
    return Array.isArray(value) ? this.list(value, depth + 1) : this.object(value, depth + 1);
  }

  private text(value: string): Json {
    if (!LONE_SURROGATE.test(value)) return value;
    return this.report(
      `${formatValueForErrorMessage(value)} contains an incomplete Unicode character.`,
      'The text may have been truncated. Type it again.',
    );
  }

  private number(value: number): Json {
    // JSON serializes negative zero as 0, so normalize it to keep round trips lossless.
    if (Number.isFinite(value)) return value === 0 ? 0 : value;
    return this.report(
      `${formatValueForErrorMessage(value)} is not a finite number.`,
      'Use a finite number.',
    );
  }

  private list(value: readonly unknown[], depth: number): Json {
    if (value.length > MAX_LIST_ITEMS) {
      return this.report(`The list has more than ${MAX_LIST_ITEMS} items.`, 'Shorten the list.');
    }
    const copy: Json[] = [];
    for (let index = 0; index < value.length && this.isBelowProblemLimit(); index++) {
      copy.push(this.within(index, () => this.copy(value[index], depth)));
    }
    return copy;
  }

  private object(value: object, depth: number): Json {
    const copy: { [key: string]: Json } = {};
    const entries = Object.entries(value);
    if (entries.length > MAX_OBJECT_KEYS) {
      return this.report(`The object has more than ${MAX_OBJECT_KEYS} keys.`, 'Remove some keys.');
    }
    for (const [key, item] of entries) {
      if (!this.isBelowProblemLimit()) break;
      this.within(key, () => {
        if (PROTOTYPE_POLLUTION_KEYS.includes(key)) {
          return this.report(
            `The key ${formatValueForErrorMessage(key)} is not allowed.`,
            'Remove this key.',
          );
        }
        // Treat an undefined value as an absent key. Only objects built in memory can have one.
        if (item !== undefined) copy[key] = this.copy(item, depth);
        return null;
      });
    }
    return copy;
  }

  private within<T>(step: PathSegment, visit: () => T): T {
    this.path.push(step);
    const result = visit();
    this.path.pop();
    return result;
  }

  private isBelowProblemLimit(): boolean {
    return this.problems.length < MAX_REPORTED_VALIDATION_PROBLEMS;
  }

  private report(problem: string, hint: string): null {
    this.problems.push(createValidationProblem(this.path, problem, hint));
    return null;
  }
}

/**
 * Returns a deep copy of `value` as plain JSON, or the problems that prevent it. Never mutates
 * `value`.
 */
export function copyAsPlainJson(value: unknown): Result<Json> {
  const copier = new JsonCopier();
  const copy = copier.copy(value, 0);
  return copier.problems.length > 0 ? failWithProblems(copier.problems) : { ok: true, value: copy };
}

export type JsonObject = { readonly [key: string]: Json };

/** True for objects other than arrays and null. */
export function isJsonObject(value: Json | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
