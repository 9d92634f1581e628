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
const { performAll, stage } = await import('./lib/stages.mjs');

/** @typedef {import('./lib/stages.mjs').Outcome} Outcome */

const UNIT_RESULTS = join(ROOT, 'test-results/unit.json');
const BROWSER_RESULTS = join(ROOT, 'test-results/page-quick.json');

/** The checks of the text: independent of each other, so two run at a time. */
const checks = [
  [
    stage('format', tool('oxfmt/bin/oxfmt'), '--check'),
    stage('lint', tool('oxlint/bin/oxlint'), '-c', 'oxlint.config.js'),
  ],
  [
    stage(
      'borders',
      tool('dependency-cruiser/bin/dependency-cruise.mjs'),
      ...['--config', '.dependency-cruiser.cjs', 'src'],
    ),
    stage('types', join(ROOT, 'scripts/types.mjs')),
  ],
];

/** The rest, one after the other: each takes both cores. */
const tests = [
  { name: 'unit tests', run: unitTests },
  stage('build', tool('vite/bin/vite.js'), 'build', '--logLevel', 'warn'),
  stage('size', join(ROOT, 'scripts/size.mjs')),
  { name: 'browser tests', run: browserTests },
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

/** @returns {Promise<Outcome>} */
async function browserTests() {
  const { playwright, testsIn } = await import('./lib/playwright.mjs');
  rmSync(BROWSER_RESULTS, { force: true });
  const result = await playwright('playwright.config.ts', []);
  const all = testsIn(BROWSER_RESULTS);
  if (!all) return { ...result, code: result.code || 1 };
  // What passed only when tried again is no failure, but it is to be mended.
  for (const { status, file, line, path, error } of all) {
    if (status !== 'flaky' && status !== 'unexpected') continue;
    const word = status === 'flaky' ? 'passed only when tried again' : 'failed';
    remarks.push(`${word}: ${file}:${line} ${path.join(' › ')}\n${error.slice(0, 1500)}`);
  }
  const count = (/** @type {string[]} */ ...of) =>
    all.filter(({ status }) => of.includes(status)).length;
  const [passed, failed] = [count('expected', 'flaky'), count('unexpected')];
  return { ...result, counts: { passed, failed, skipped: count('skipped') } };
}

/** @param {string} file */
function readJson(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return null;
  }
}

/** What is to be read last, just before the count. @type {string[]} */
const remarks = [];

const text = await performAll(checks);
const rest = await performAll([tests]);
for (const remark of remarks) console.log(`\n${remark}`);
const failed = text.failed + rest.failed;
console.log(`\n${text.passed + rest.passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
