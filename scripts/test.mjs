/**
 * `npm test`: all checks but the long ones, a real browser included. Each stage runs even if one before it
 * failed; what failed shows its output. The last line counts every test and every stage.
 */
import './lib/node-version.mjs';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

const { ROOT, node, tool } = await import('./lib/project.mjs');
const { LONG_TESTS } = await import('./lib/longTests.mjs');
const { ensureParallel } = await import('./lib/parallel.mjs');
const { runBrowserTests } = await import('./lib/playwright.mjs');
const { performAll, stage } = await import('./lib/stages.mjs');

/** @typedef {import('./lib/stages.mjs').Outcome} Outcome */

const UNIT_RESULTS = join(ROOT, 'test-results/unit.json');

/** The checks of the text: independent of each other, so two run at a time. */
const checks = [
  [
    stage('format', tool('oxfmt/bin/oxfmt'), '--check'),
    stage('lint', tool('oxlint/bin/oxlint'), '-c', 'config/oxlint.config.js'),
  ],
  [
    stage(
      'borders',
      tool('dependency-cruiser/bin/dependency-cruise.mjs'),
      ...['--config', 'config/dependency-cruiser.cjs', 'src'],
    ),
    stage('types', join(ROOT, 'scripts/types.mjs')),
  ],
];

/** The rest, one after the other: each takes both cores. */
const tests = [
  { name: 'unit tests', run: unitTests },
  stage('build', tool('vite/bin/vite.js'), 'build', '--logLevel', 'warn'),
  stage('size', join(ROOT, 'scripts/size.mjs')),
  { name: 'browser tests', run: () => runBrowserTests('quick') },
];

/** @returns {Promise<Outcome>} */
async function unitTests() {
  await ensureParallel();
  rmSync(UNIT_RESULTS, { force: true });
  const result = await node([
    ...[tool('vitest/vitest.mjs'), 'run', '--allowOnly=false', '--reporter=dot'],
    ...['--reporter=json', `--outputFile.json=${UNIT_RESULTS}`],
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

const text = await performAll(checks);
const rest = await performAll([tests]);
const failed = text.failed + rest.failed;
console.log(`\n${text.passed + rest.passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
