/**
 * `npm run test:deep`: what takes minutes. The swarm with two thousand trials of each algorithm and some of
 * each workload on each, the links under a hundred thousand random documents, every mutant on every seed, every cell of the table
 * of faults, the other engines, and of the browser tests the long ones, the slow ones and the matrix: every size and
 * theme, a thousand instants.
 * Each stage runs even if one before it failed. Arguments choose stages by name.
 */
import './lib/node-version.mjs';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

const { ROOT, node, tool } = await import('./lib/project.mjs');
const { performAll, stage } = await import('./lib/stages.mjs');
const { WORKLOADS, check } = await import('./lib/swarm.mjs');

/** @typedef {import('./lib/stages.mjs').Stage} Stage */

/** Trials of each algorithm. */
const RUNS = process.env['CONCLAVE_SWARM_RUNS'] ?? '2000';
/**
 * Trials of each workload on each algorithm: as many as three minutes on two cores have room for. Most of
 * them go into etcd and Consul. What a workload must teach is judged from 50 runs on (`check --runs 50`).
 */
const WORKLOAD_RUNS = process.env['CONCLAVE_WORKLOAD_RUNS'] ?? '30';
/** Random documents that go through a link and back. */
const LINKS = process.env['CONCLAVE_DEEP_RUNS'] ?? '100000';

/**
 * One after the other, but for those that keep a single core busy: what stands in one list of a round runs
 * beside the other lists of it.
 * @type {Stage[][][]}
 */
const rounds = [
  [[swarm('swarm', ['--runs', RUNS])]],
  ...WORKLOADS.map((kind) => [[swarm(kind, ['--runs', WORKLOAD_RUNS, '--workload', kind])]]),
  [
    [vitest('mutants', 'src/lab/mutants', { CONCLAVE_DEEP: '1' })],
    [
      vitest('faults', 'src/lab/faultTable', { CONCLAVE_DEEP: '1' }),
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
 * The report goes into a file, what it says of it is shown.
 * @param {string} name
 * @param {string[]} options
 * @returns {Stage}
 */
function swarm(name, options) {
  const run = async () => {
    const { code, said, text } = await check(options);
    if (text !== null) writeFileSync(join(ROOT, `test-results/${name}.json`), text);
    return { code, output: said };
  };
  return { name, run, tells: true };
}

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
  const run = async () => {
    const { playwright } = await import('./lib/playwright.mjs');
    const env = { E2E_DEEP: name };
    return playwright('playwright.config.ts', ['--reporter=line'], { env });
  };
  return { name, run, tells: true };
}

const known = rounds.flat(2).map(({ name }) => name);
const named = process.argv.slice(2);
const unknown = named.filter((name) => !known.includes(name));
if (unknown.length > 0) {
  console.error(`There is no stage ${unknown.join(', ')}; there are ${known.join(', ')}.`);
  process.exit(1);
}
const isChosen = (/** @type {Stage} */ { name }) => named.length === 0 || named.includes(name);
let wrong = 0;
for (const round of rounds) {
  wrong += (await performAll(round.map((lane) => lane.filter(isChosen)))).failed;
}
console.log(wrong === 0 ? 'All stages passed.' : `${wrong} failed.`);
process.exitCode = wrong === 0 ? 0 : 1;
