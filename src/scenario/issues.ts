/**
 * Converts zod issues to user-facing problems. Unknown keys are collected separately because files
 * are allowed to contain them.
 */
import type * as z from 'zod/mini';
import type { Field } from './field';
import type { Problem, Result } from './types';
import type { PathStep } from './problems';
import { PROBLEMS_MAX } from './limits';
import { askNearest } from './nearest';
import { problemAt, quote, refuse } from './problems';

/** Schema violations, with unknown keys listed separately. */
export interface ShapeProblems {
  readonly problems: readonly Problem[];
  readonly unknownKeys: readonly Problem[];
}

const EXPECTED: { readonly [type: string]: string } = {
  object: 'an object',
  record: 'an object',
  array: 'a list',
  string: 'a string',
};

/** Hint for an unknown key that resembles no valid key. */
const NOTHING_NEAR = 'Check the spelling, or remove the key.';

function wordsOf(issue: z.core.$ZodIssue): { readonly problem: string; readonly hint: string } {
  if (issue.code === 'custom') {
    const hint: unknown = issue.params?.['hint'];
    return { problem: issue.message, hint: typeof hint === 'string' ? hint : '' };
  }
  // Parsing uses `reportInput`, so an issue without an input means that a key is missing.
  if (issue.code !== 'invalid_key' && issue.input === undefined) {
    return {
      problem: 'A required key is missing.',
      hint: 'Add this key. A file saved by Conclave shows the expected format.',
    };
  }
  if (issue.code === 'invalid_type') {
    const wanted = EXPECTED[issue.expected] ?? 'a different type of value';
    return {
      problem: `Expected ${wanted}, but found ${quote(issue.input)}.`,
      hint: `Replace the value with ${wanted}.`,
    };
  }
  if (issue.code === 'invalid_value') {
    const wanted = issue.values.map((value) => quote(value)).join(' or ');
    return {
      problem: `Expected ${wanted}, but found ${quote(issue.input)}.`,
      hint: 'Correct the value.',
    };
  }
  return {
    problem: 'This value is not allowed here.',
    hint: 'A file saved by Conclave shows the expected format.',
  };
}

function pathOf(path: readonly PropertyKey[]): PathStep[] {
  return path.map((step) => (typeof step === 'number' ? step : String(step)));
}

/** Converts the zod issues of one parse to problems. Both lists are capped at the problem limit. */
export function shapeProblems(issues: readonly z.core.$ZodIssue[]): ShapeProblems {
  const problems: Problem[] = [];
  const unknownKeys: Problem[] = [];
  for (const issue of issues) {
    const path = pathOf(issue.path);
    if (issue.code === 'unrecognized_keys') {
      for (const key of issue.keys.slice(0, PROBLEMS_MAX)) {
        const hint = askNearest(key, issue.message.split(' '), '') || NOTHING_NEAR;
        unknownKeys.push(problemAt([...path, key], `Unknown key ${quote(key)}.`, hint));
      }
    } else if (issue.code === 'invalid_key') {
      // The key is already the last step of the path.
      for (const inner of issue.issues) {
        const { problem, hint } = wordsOf(inner);
        problems.push(problemAt(path, problem, hint));
      }
    } else {
      const { problem, hint } = wordsOf(issue);
      problems.push(problemAt(path, problem, hint));
    }
    if (problems.length >= PROBLEMS_MAX) break;
  }
  return { problems, unknownKeys: unknownKeys.slice(0, PROBLEMS_MAX) };
}

/**
 * In `link` mode, unknown keys are errors. In `file` mode, they are dropped and listed as notes.
 */
export type Mode = 'file' | 'link';

function parse<T>(schema: Field<T>, document: unknown): z.core.util.SafeParseResult<T> {
  return schema.safeParse(document, { reportInput: true });
}

/**
 * Parses a document with the strict schema. In `file` mode, if unknown keys are the only problem,
 * parses it with the loose schema and returns those keys as notes.
 */
export function readShape<T>(
  strict: Field<T>,
  loose: Field<T>,
  document: unknown,
  mode: Mode,
): Result<T> {
  const read = parse(strict, document);
  if (read.success) return { ok: true, value: read.data };
  const { problems, unknownKeys } = shapeProblems(read.error.issues);
  if (mode === 'link') return refuse([...problems, ...unknownKeys]);
  // Include likely typos, because a missing key may just be misspelled.
  const slips = unknownKeys.filter(({ hint }) => hint !== NOTHING_NEAR);
  if (problems.length > 0) return refuse([...problems, ...slips]);
  const again = parse(loose, document);
  if (again.success) return { ok: true, value: again.data, notes: unknownKeys };
  return refuse(shapeProblems(again.error.issues).problems);
}
