/**
 * Converts zod issues to user-facing problems. Unknown keys are collected separately because files
 * are allowed to contain them.
 */
import type * as z from 'zod/mini';
import type { FieldSchema } from './schemaCombinators';
import type { Problem, Result } from '../types';
import type { PathSegment } from '../validation/validationProblems';
import { MAX_REPORTED_VALIDATION_PROBLEMS } from '../limits';
import { formatDidYouMeanHint } from '../validation/fuzzyMatch';
import {
  createValidationProblem,
  formatValueForErrorMessage,
  failWithProblems,
} from '../validation/validationProblems';

/** Schema violations, with unknown keys listed separately. */
export interface SchemaProblems {
  readonly problems: readonly Problem[];
  readonly unknownKeys: readonly Problem[];
}

const TYPE_LABELS: { readonly [type: string]: string } = {
  object: 'an object',
  record: 'an object',
  array: 'a list',
  string: 'a string',
};

/** Hint for an unknown key that resembles no valid key. */
const UNKNOWN_KEY_HINT = 'Check the spelling, or remove the key.';

function describeIssue(issue: z.core.$ZodIssue): {
  readonly problem: string;
  readonly hint: string;
} {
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
    const wanted = TYPE_LABELS[issue.expected] ?? 'a different type of value';
    return {
      problem: `Expected ${wanted}, but found ${formatValueForErrorMessage(issue.input)}.`,
      hint: `Replace the value with ${wanted}.`,
    };
  }
  if (issue.code === 'invalid_value') {
    const wanted = issue.values.map((value) => formatValueForErrorMessage(value)).join(' or ');
    return {
      problem: `Expected ${wanted}, but found ${formatValueForErrorMessage(issue.input)}.`,
      hint: 'Correct the value.',
    };
  }
  return {
    problem: 'This value is not allowed here.',
    hint: 'A file saved by Conclave shows the expected format.',
  };
}

function toProblemPath(path: readonly PropertyKey[]): PathSegment[] {
  return path.map((step) => (typeof step === 'number' ? step : String(step)));
}

/**
 * Converts zod issues to validation problems and unknown keys. Both lists are capped at the maximum
 * number of reported problems.
 */
export function convertZodIssues(issues: readonly z.core.$ZodIssue[]): SchemaProblems {
  const problems: Problem[] = [];
  const unknownKeys: Problem[] = [];
  for (const issue of issues) {
    const path = toProblemPath(issue.path);
    if (issue.code === 'unrecognized_keys') {
      for (const key of issue.keys.slice(0, MAX_REPORTED_VALIDATION_PROBLEMS)) {
        const hint = formatDidYouMeanHint(key, issue.message.split(' '), '') || UNKNOWN_KEY_HINT;
        unknownKeys.push(
          createValidationProblem(
            [...path, key],
            `Unknown key ${formatValueForErrorMessage(key)}.`,
            hint,
          ),
        );
      }
    } else if (issue.code === 'invalid_key') {
      // The key is already the last step of the path.
      for (const inner of issue.issues) {
        const { problem, hint } = describeIssue(inner);
        problems.push(createValidationProblem(path, problem, hint));
      }
    } else {
      const { problem, hint } = describeIssue(issue);
      problems.push(createValidationProblem(path, problem, hint));
    }
    if (problems.length >= MAX_REPORTED_VALIDATION_PROBLEMS) break;
  }
  return { problems, unknownKeys: unknownKeys.slice(0, MAX_REPORTED_VALIDATION_PROBLEMS) };
}

/**
 * In `link` mode, unknown keys are errors. In `file` mode, they are dropped and listed as notes.
 */
export type ValidationMode = 'file' | 'link';

function parse<T>(schema: FieldSchema<T>, document: unknown): z.core.util.SafeParseResult<T> {
  return schema.safeParse(document, { reportInput: true });
}

/**
 * Parses a document with the strict schema. In `file` mode, if unknown keys are the only problem,
 * parses it with the loose schema and returns those keys as notes.
 */
export function parseWithSchema<T>(
  strict: FieldSchema<T>,
  loose: FieldSchema<T>,
  document: unknown,
  mode: ValidationMode,
): Result<T> {
  const read = parse(strict, document);
  if (read.success) return { ok: true, value: read.data };
  const { problems, unknownKeys } = convertZodIssues(read.error.issues);
  if (mode === 'link') return failWithProblems([...problems, ...unknownKeys]);
  // Include likely typos, because a missing key may just be misspelled.
  const likelyTypos = unknownKeys.filter(({ hint }) => hint !== UNKNOWN_KEY_HINT);
  if (problems.length > 0) return failWithProblems([...problems, ...likelyTypos]);
  const looseResult = parse(loose, document);
  if (looseResult.success) return { ok: true, value: looseResult.data, notes: unknownKeys };
  return failWithProblems(convertZodIssues(looseResult.error.issues).problems);
}
