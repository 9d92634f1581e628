/**
 * Deep-copies an untrusted value as plain JSON, without its prototypes, getters or extra
 * properties. Rejects values that JSON cannot represent, and forbidden keys. Does not validate
 * against a schema.
 */
import type { Json } from '../engine/protocol';
import type { Problem, Result } from './types';
import type { PathStep } from './problems';
import { DEPTH_MAX, FORBIDDEN_KEYS, LIST_ITEMS_MAX, OBJECT_KEYS_MAX, PROBLEMS_MAX } from './limits';
import { problemAt, quote, refuse } from './problems';

const LONE_HALF = /\p{Cs}/u;

class Copier {
  readonly problems: Problem[] = [];
  private readonly path: PathStep[] = [];

  copy(value: unknown, depth: number): Json {
    if (typeof value === 'string') return this.text(value);
    if (typeof value === 'number') return this.number(value);
    if (typeof value === 'boolean' || value === null) return value;
    if (typeof value !== 'object') {
      return this.refuse(
        'This value cannot be represented in JSON.',
        'Use only strings, numbers, lists and objects.',
      );
    }
    if (depth >= DEPTH_MAX) {
      return this.refuse(
        `The data is nested more than ${DEPTH_MAX} levels deep.`,
        'Reduce the nesting.',
      );
    }
    return Array.isArray(value) ? this.list(value, depth + 1) : this.object(value, depth + 1);
  }

  private text(value: string): Json {
    if (!LONE_HALF.test(value)) return value;
    return this.refuse(
      `${quote(value)} contains an incomplete Unicode character.`,
      'The text may have been truncated. Type it again.',
    );
  }

  private number(value: number): Json {
    // JSON serializes negative zero as 0, so normalize it to keep round trips lossless.
    if (Number.isFinite(value)) return value === 0 ? 0 : value;
    return this.refuse(`${quote(value)} is not a finite number.`, 'Use a finite number.');
  }

  private list(value: readonly unknown[], depth: number): Json {
    if (value.length > LIST_ITEMS_MAX) {
      return this.refuse(`The list has more than ${LIST_ITEMS_MAX} items.`, 'Shorten the list.');
    }
    const copy: Json[] = [];
    for (let index = 0; index < value.length && this.room(); index++) {
      copy.push(this.within(index, () => this.copy(value[index], depth)));
    }
    return copy;
  }

  private object(value: object, depth: number): Json {
    const copy: { [key: string]: Json } = {};
    const entries = Object.entries(value);
    if (entries.length > OBJECT_KEYS_MAX) {
      return this.refuse(`The object has more than ${OBJECT_KEYS_MAX} keys.`, 'Remove some keys.');
    }
    for (const [key, item] of entries) {
      if (!this.room()) break;
      this.within(key, () => {
        if (FORBIDDEN_KEYS.includes(key)) {
          return this.refuse(`The key ${quote(key)} is not allowed.`, 'Remove this key.');
        }
        // Treat an undefined value as an absent key. Only objects built in memory can have one.
        if (item !== undefined) copy[key] = this.copy(item, depth);
        return null;
      });
    }
    return copy;
  }

  private within<T>(step: PathStep, look: () => T): T {
    this.path.push(step);
    const result = look();
    this.path.pop();
    return result;
  }

  private room(): boolean {
    return this.problems.length < PROBLEMS_MAX;
  }

  private refuse(problem: string, hint: string): null {
    this.problems.push(problemAt(this.path, problem, hint));
    return null;
  }
}

/**
 * Returns a deep copy of `value` as plain JSON, or the problems that prevent it. Never mutates
 * `value`.
 */
export function plainJson(value: unknown): Result<Json> {
  const copier = new Copier();
  const copy = copier.copy(value, 0);
  return copier.problems.length > 0 ? refuse(copier.problems) : { ok: true, value: copy };
}

export type JsonObject = { readonly [key: string]: Json };

/** True for objects other than arrays and null. */
export function isJsonObject(value: Json | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
