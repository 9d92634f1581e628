/**
 * `npm run test:slice [-- MINUTES]`: the second half of CI. It compares the JavaScript engines, tests the package, and
 * runs the long unit and browser tests, a fuzzing pass and a sample of the slow browser tests. Seeds and sample are
 * fixed, so a commit gets the same checks on every machine. MINUTES scales the fuzzing and the sample.
 */
import './lib/checkNodeVersion.mjs';
import { createHash } from 'node:crypto';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const { ROOT, runNode, resolveTool } = await import('./lib/project.mjs');
const { LONG_TESTS } = await import('./lib/longTests.mjs');
const { runPlaywright, runBrowserTests, readTestReport } = await import('./lib/playwright.mjs');
const { runStages, createNodeStage } = await import('./lib/testStages.mjs');
const { WORKLOADS, createFuzzStage } = await import('./lib/fuzzStage.mjs');

/** The work that two cores complete in a minute: seeds per algorithm (without and with a workload), and browser tests. */
const PER_MINUTE = { seeds: 16, workloadSeeds: 1, browserTests: 2 };

const minutes = Number(process.argv[2] ?? 3);
if (!(minutes > 0)) {
  console.error(
    'The duration must be a positive number of minutes, for example `npm run test:slice -- 8`.',
  );
  process.exit(1);
}

/** @param {number} perMinute */
const scale = (perMinute) => Math.ceil(perMinute * minutes);

/** The unit tests that `npm test` skips, and those that it shortens: the latter import `testDepth.ts`. */
const runLongUnitTests = () =>
  runNode(
    [
      resolveTool('vitest/vitest.mjs'),
      'related',
      '--run',
      '--reporter=dot',
      'src/lib/testing/testDepth.ts',
      ...LONG_TESTS,
    ],
    { env: { CONCLAVE_WHOLE: '1' } },
  );

/** Runs the slow browser tests whose titles hash lowest, which spreads the sample over all files. */
async function runBrowserSample() {
  const report = join(ROOT, 'test-results/page-left.json');
  rmSync(report, { force: true });
  const listing = await runPlaywright('left', ['--list']);
  const tests = readTestReport(report);
  if (listing.code !== 0 || tests === null) return { ...listing, code: listing.code || 1 };
  const hash = (/** @type {string} */ title) => createHash('sha256').update(title).digest('hex');
  const sample = tests
    .map(({ file, path }) => [file, ...path].join(' › '))
    .sort((a, b) => (hash(a) < hash(b) ? -1 : 1))
    .slice(0, scale(PER_MINUTE.browserTests));
  const list = join(ROOT, 'test-results/sample.txt');
  writeFileSync(list, sample.join('\n'));
  return runBrowserTests('left', ['--test-list', list]);
}

const { failed } = await runStages([
  [
    { ...createNodeStage('engines', join(ROOT, 'scripts/compareEngines.mjs')), showsOutput: true },
    createNodeStage('npm package', join(ROOT, 'scripts/testPackage.mjs')),
    { name: 'long unit tests', run: runLongUnitTests },
    { name: 'long browser tests', run: () => runBrowserTests('long') },
    createFuzzStage({ firstSeed: 1, runs: scale(PER_MINUTE.seeds) }),
    ...WORKLOADS.map((workload) =>
      createFuzzStage({ firstSeed: 1, runs: scale(PER_MINUTE.workloadSeeds), workload }),
    ),
    { name: 'slow browser tests', run: runBrowserSample },
  ],
]);
process.exitCode = failed === 0 ? 0 : 1;
