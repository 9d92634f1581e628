/**
 * `npm run test:deep [-- STAGE...]`: the checks that take too long for CI; CONTRIBUTING.md lists them. Fuzzing starts
 * at a new random seed each time, unless CONCLAVE_FIRST_SEED names one. Every stage runs even if an earlier one failed.
 */
import './lib/node-version.mjs';
import { randomInt } from 'node:crypto';
import { join } from 'node:path';

const { ROOT, node, tool } = await import('./lib/project.mjs');
const { performAll, stage } = await import('./lib/stages.mjs');
const { runBrowserTests } = await import('./lib/playwright.mjs');
const { WORKLOADS, fuzzStage } = await import('./lib/swarm.mjs');

/** @typedef {import('./lib/stages.mjs').Stage} Stage */

/** Above the seeds that CI uses, and below the largest that `check` accepts. */
const FIRST_SEED = Number(process.env['CONCLAVE_FIRST_SEED'] ?? randomInt(1_000_000, 900_000_000));
/** Trials of each algorithm. */
const RUNS = Number(process.env['CONCLAVE_SWARM_RUNS'] ?? 2000);
/**
 * Trials of each workload on each algorithm: as many as three minutes on two cores have room for. Most of
 * them go into etcd and Consul. What a workload must teach is judged from 50 runs on (`check --runs 50`).
 */
const WORKLOAD_RUNS = Number(process.env['CONCLAVE_WORKLOAD_RUNS'] ?? 30);
/** Random documents that go through a link and back. */
const LINKS = process.env['CONCLAVE_DEEP_RUNS'] ?? '100000';

/**
 * One after the other, but for those that keep a single core busy: what stands in one list of a round runs
 * beside the other lists of it.
 * @type {Stage[][][]}
 */
const rounds = [
  [[fuzzStage({ firstSeed: FIRST_SEED, runs: RUNS })]],
  ...WORKLOADS.map((workload) => [
    [fuzzStage({ firstSeed: FIRST_SEED, runs: WORKLOAD_RUNS, workload })],
  ]),
  [
    [vitest('mutants', 'src/tests/mutants', { CONCLAVE_DEEP: '1' })],
    [
      vitest('faults', 'src/tests/fault-table', { CONCLAVE_DEEP: '1' }),
      vitest('links', 'src/scenario', { CONCLAVE_DEEP_RUNS: LINKS }),
      vitest('sentences', 'src/narration/truth', { CONCLAVE_DEEP: '1' }),
    ],
  ],
  [[{ ...stage('engines', join(ROOT, 'scripts/engines.mjs')), tells: true }]],
  [[page('long')]],
  [[page('slow')]],
  [[page('matrix')]],
];

/**
 * @param {string} name
 * @param {string} folder
 * @param {Record<string, string>} env
 * @returns {Stage}
 */
function vitest(name, folder, env) {
  const command = [tool('vitest/vitest.mjs'), 'run', '--allowOnly=false', '--reporter=dot', folder];
  return { name, run: () => node(command, { env }), tells: true };
}

/**
 * @param {string} name
 * @returns {Stage}
 */
function page(name) {
  return { name, run: () => runBrowserTests(name) };
}

const known = rounds.flat(2).map(({ name }) => name);
const named = process.argv.slice(2);
const unknown = named.filter((name) => !known.includes(name));
if (unknown.length > 0) {
  console.error(`There is no stage ${unknown.join(', ')}; there are ${known.join(', ')}.`);
  process.exit(1);
}
const isChosen = (/** @type {Stage} */ { name }) => named.length === 0 || named.includes(name);
console.log(
  `Fuzzing starts at seed ${FIRST_SEED}. To repeat it, set CONCLAVE_FIRST_SEED=${FIRST_SEED}.`,
);
let wrong = 0;
for (const round of rounds) {
  wrong += (await performAll(round.map((lane) => lane.filter(isChosen)))).failed;
}
console.log(wrong === 0 ? 'All stages passed.' : `${wrong} failed.`);
process.exitCode = wrong === 0 ? 0 : 1;
