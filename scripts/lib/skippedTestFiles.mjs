/** Finds the test files that have no test of a set. Vitest would load them only to skip every test. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { normalizePath } from 'vite';
import { ROOT } from './project.mjs';

/** @type {Record<string, (source: string) => boolean>} */
const IS_SKIPPED = {
  quick: (source) => /^(?: \*|\/\*\*) @module-tag full\b/m.test(source),
  full: (source) => !/'full'|@module-tag full/.test(source),
};

/**
 * @param {string} set
 * @returns {string[]} paths from the root
 */
export function listSkippedTestFiles(set) {
  const isSkipped = IS_SKIPPED[set];
  if (isSkipped === undefined) return [];
  return ['src', 'bench', 'scripts']
    .flatMap((folder) =>
      readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map((file) =>
        normalizePath(join(folder, file)),
      ),
    )
    .filter((file) => /\.test\.tsx?$/.test(file))
    .filter((file) => isSkipped(readFileSync(join(ROOT, file), 'utf8')));
}

/**
 * Lists the files whose `full` tests no command would run, because only a helper names the tag.
 * @param {readonly { name: string, assertionResults: { tags: string[] }[] }[]} results from Vitest's JSON report
 * @returns {string[]}
 */
export function findOverlookedTestFiles(results) {
  return listSkippedTestFiles('full').filter((file) =>
    results.some(
      ({ name, assertionResults }) =>
        name.endsWith(`/${file}`) && assertionResults.some(({ tags }) => tags.includes('full')),
    ),
  );
}
