/** Runs the unit tests as a stage of the test scripts. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ensureParallel } from './gnuParallel.mjs';
import { ROOT, runOnBusyMachine, resolveTool } from './project.mjs';
import { findOverlookedTestFiles } from './skippedTestFiles.mjs';

const SET_ARGS = {
  quick: ['--tags-filter=!full'],
  full: ['--tags-filter=full'],
  all: [],
};

/**
 * @param {import('./testStages.mjs').TestSet} set
 * @param {string[]} files parts of the paths of the test files to run; none selects all
 * @returns {Promise<import('./testStages.mjs').Outcome>}
 */
export async function runUnitTests(set, files = []) {
  if (set !== 'quick') await ensureParallel();
  const report = join(ROOT, `test-results/unit-${set}.json`);
  rmSync(report, { force: true });
  const result = await runOnBusyMachine(
    [
      resolveTool('vitest/vitest.mjs'),
      'run',
      '--allowOnly=false',
      '--reporter=dot',
      '--reporter=json',
      `--outputFile.json=${report}`,
      ...SET_ARGS[set],
      ...files,
    ],
    { env: { CONCLAVE_TEST_SET: set } },
  );
  if (!existsSync(report)) return { ...result, code: result.code || 1 };
  /** @type {{ testResults: { name: string, assertionResults: { status: string, tags: string[] }[] }[] }} */
  const { testResults } = JSON.parse(readFileSync(report, 'utf8'));
  for (const file of findOverlookedTestFiles(testResults)) {
    result.code ||= 1;
    result.output += `\n${file} has tests with the tag 'full'. Say so in a comment, with the quotes, or test:full skips the file.`;
  }
  // Vitest reports the tests of the other set as skipped.
  const tests = testResults
    .flatMap(({ assertionResults }) => assertionResults)
    .filter(({ tags }) => set === 'all' || tags.includes('full') === (set === 'full'));
  const count = (/** @type {string} */ status) =>
    tests.filter((test) => test.status === status).length;
  const [passed, failed] = [count('passed'), count('failed')];
  return { ...result, counts: { passed, failed, skipped: tests.length - passed - failed } };
}
