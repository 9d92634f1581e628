/** Loads an algorithm's "What if?" switches, and injects the bug that a scenario names. */
import type { Algorithm, Bug } from '../engine/protocol';
import { findModuleByFolderId } from '../lib/findGlobbedModule';
import { formatDidYouMeanHint } from './validation/fuzzyMatch';
import type { Result } from './types';
import { failWithProblem, formatValueForErrorMessage } from './validation/validationProblems';

/** `import.meta.glob` is inside a function because the browser tests import this file without Vite. */
function findBugModule(algorithm: string) {
  const files = import.meta.glob<{ readonly bugs: readonly Bug[] }>('../algorithms/*/fuzz/bugs.ts');
  return findModuleByFolderId(files, algorithm);
}

/** True if the algorithm with this ID has switches. Loads nothing. */
export function hasBugs(algorithm: string): boolean {
  return findBugModule(algorithm) !== undefined;
}

/** Returns the switches of the algorithm with this ID. Most algorithms have none. */
export async function loadBugs(algorithm: string): Promise<readonly Bug[]> {
  return (await findBugModule(algorithm)?.())?.bugs ?? [];
}

/** Looks up the value of a scenario's `bug` key. Fails with the valid IDs if it is unknown. */
export async function findBug(algorithm: string, id: unknown): Promise<Result<Bug>> {
  const bugs = await loadBugs(algorithm);
  const bug = bugs.find((one) => one.id === id);
  if (bug !== undefined) return { ok: true, value: bug };
  const ids = bugs.map((one) => one.id);
  const valid = `The bugs of ${algorithm} are: ${ids.join(', ')}.`;
  return failWithProblem(
    'bug',
    `${algorithm} has no bug named ${formatValueForErrorMessage(id)}.`,
    ids.length === 0
      ? 'Remove "bug". This algorithm has no "What if?" switches.'
      : `${formatDidYouMeanHint(id, ids, '')} ${valid}`.trim(),
  );
}

const injected = new WeakMap<Bug, Algorithm>();

/**
 * Returns the registry's algorithm with the bug injected, always as the same object. Throws for an
 * unknown bug, so validate the scenario first.
 */
export async function addBugToAlgorithm(algorithm: Algorithm, id: string): Promise<Algorithm> {
  const bug = await findBug(algorithm.id, id);
  if (!bug.ok) throw new Error(`${algorithm.id} has no bug named '${id}'`);
  let buggy = injected.get(bug.value);
  if (buggy === undefined) injected.set(bug.value, (buggy = bug.value.inject(algorithm)));
  return buggy;
}
