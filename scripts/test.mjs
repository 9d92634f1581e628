/**
 * `npm test`: runs all checks except the long ones, including tests in a real browser. Every stage runs even if an
 * earlier one failed, and failed stages print their output. The totals on the last line count tests and stages.
 */
import './lib/checkNodeVersion.mjs';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

const { ROOT, runNode, resolveTool } = await import('./lib/project.mjs');
const { LONG_TESTS } = await import('./lib/longTests.mjs');
const { ensureParallel } = await import('./lib/gnuParallel.mjs');
const { runBrowserTests } = await import('./lib/playwright.mjs');
const { runStages, createNodeStage } = await import('./lib/testStages.mjs');

/** @typedef {import('./lib/testStages.mjs').Outcome} Outcome */

const UNIT_RESULTS = join(ROOT, 'test-results/unit.json');

/** Static checks are independent of each other, so they run in two parallel lanes. */
const staticChecks = [
  [
    createNodeStage('format', resolveTool('oxfmt/bin/oxfmt'), '--check'),
    createNodeStage('lint', resolveTool('oxlint/bin/oxlint'), '-c', 'config/oxlint.config.js'),
  ],
  [
    createNodeStage(
      'import rules',
      resolveTool('dependency-cruiser/bin/dependency-cruise.mjs'),
      '--config',
      'config/dependency-cruiser.cjs',
      'src',
    ),
    createNodeStage('type check', join(ROOT, 'scripts/typecheck.mjs')),
  ],
];

/** These stages run in sequence, because each uses both cores. */
const tests = [
  { name: 'unit tests', run: runUnitTests },
  createNodeStage('build', resolveTool('vite/bin/vite.js'), 'build', '--logLevel', 'warn'),
  createNodeStage('bundle size', join(ROOT, 'scripts/checkBundleSize.mjs')),
  { name: 'browser tests', run: () => runBrowserTests('quick') },
];

/** @returns {Promise<Outcome>} */
async function runUnitTests() {
  await ensureParallel();
  rmSync(UNIT_RESULTS, { force: true });
  const result = await runNode([
    resolveTool('vitest/vitest.mjs'),
    'run',
    '--allowOnly=false',
    '--reporter=dot',
    '--reporter=json',
    `--outputFile.json=${UNIT_RESULTS}`,
    ...LONG_TESTS.map((file) => `--exclude=${file}`),
  ]);
  const report = readJson(UNIT_RESULTS);
  if (!report) return { ...result, code: result.code || 1 };
  const skipped = report.numPendingTests + report.numTodoTests;
  const counts = { passed: report.numPassedTests, failed: report.numFailedTests, skipped };
  return { ...result, counts };
}

/** @param {string} file */
function readJson(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return null;
  }
}

const staticCounts = await runStages(staticChecks);
const testCounts = await runStages([tests]);
const failed = staticCounts.failed + testCounts.failed;
console.log(`\n${staticCounts.passed + testCounts.passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
