/**
 * `npm run test:slice [-- MINUTES]`: as much of the deep tests as fits into a few minutes, and another part
 * of them for every commit: the seeds of the swarm and the order of the browser tests that `npm test` leaves
 * out are drawn from its name. What fails is tried again on the newest commit that is at least four hours
 * older. If it fails there too, it is reported with the command that shows it, and does not stop this change.
 * Without such a commit all that fails is new. Four things are asked every time: whether all engines compute the
 * same runs, whether the package works where it is installed, the unit tests that `npm test` leaves out or cuts short,
 * and the long browser tests.
 */
import './lib/node-version.mjs';
import { createHash } from 'node:crypto';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const { OVERDUE, ROOT, node, run, tool } = await import('./lib/project.mjs');
const { layOutEarlier } = await import('./lib/earlier.mjs');
const { LONG_TESTS } = await import('./lib/longTests.mjs');
const { testsIn } = await import('./lib/playwright.mjs');
const { performAll, stage } = await import('./lib/stages.mjs');
const { WENT_WRONG, WORKLOADS, check } = await import('./lib/swarm.mjs');

/**
 * @typedef {{ what: string, shows: string, failsIn: (folder: string) => Promise<boolean> }} Failure `shows`:
 *   the command that shows it
 * @typedef {{ told: string, failures: Failure[] }} Lot what it did, in words, and what failed
 */

/**
 * Trials of each algorithm in a lot, enough for two threads and too few for `sim check` to judge what they
 * teach; with a workload on top each takes four times as long. And tests of the page.
 */
const LOT = { trials: 48, loaded: 12, tests: 8 };

const minutes = Number(process.argv[2] ?? 3);
if (!(minutes > 0)) {
  console.error('The time must be a number of minutes above 0: `npm run test:slice -- 8`.');
  process.exit(1);
}

const head = await run('git', ['rev-parse', 'HEAD']);
/** Below 2^28, another one for every commit. */
const drawn = head.code === 0 ? Number.parseInt(head.output.slice(0, 7), 16) : 0;

/** A lot of trials takes half a minute: one that takes this long has a run without an end. */
const LIMIT_MS = 180_000;

/**
 * Trials of every algorithm, from a seed on that hardly another commit begins with.
 * @param {number} runs in a lot
 * @param {string[]} on what is put on top of them
 * @returns {(number: number) => Promise<Lot>}
 */
const trials = (runs, on) => async (number) => {
  const firstSeed = drawn + number * runs;
  const told = `seeds ${drawn} to ${firstSeed + runs - 1}`;
  const asked = ['--runs', `${runs}`, '--first-seed', `${firstSeed}`, ...on];
  const { code, said, text } = await check(asked, { limitMs: LIMIT_MS });
  /** @type {(what: string, command: string) => Failure} */
  const failure = (what, command) => ({
    what,
    shows: command,
    failsIn: async (folder) => {
      const again = command.split(' -- check ')[1]?.split(' ') ?? [];
      return (await check(again, { cwd: folder, limitMs: LIMIT_MS })).code >= WENT_WRONG;
    },
  });
  if (code === OVERDUE) {
    const what = `seeds from ${firstSeed} on do not end within ${LIMIT_MS / 1000} s`;
    return { told, failures: [failure(what, `npm run -s sim -- check ${asked.join(' ')}`)] };
  }
  if (text === null) throw new Error(said);
  /** @type {import('./lib/swarm.mjs').Report} */
  const { swarm } = JSON.parse(text);
  const failures = swarm.flatMap(({ algorithm, failures: failed }) =>
    failed.map(({ seed, why, command }) => failure(`${algorithm}, seed ${seed}: ${why}`, command)),
  );
  return { told, failures };
};

/**
 * Runs or lists browser tests that `npm test` leaves out.
 * @param {string[]} args of Playwright
 * @param {string} folder of the project
 */
async function pageTests(args, folder = ROOT) {
  const file = join(ROOT, 'test-results/slice.json');
  rmSync(file, { force: true });
  const env = { E2E_DEEP: 'left', PLAYWRIGHT_JSON_OUTPUT_FILE: file };
  const command = [join(folder, 'scripts/e2e.mjs'), '--reporter=json', ...args];
  const { output } = await node(command, { env, cwd: folder });
  const tests = testsIn(file);
  if (tests === null) throw new Error(output);
  return tests;
}

/** @param {readonly import('./lib/playwright.mjs').PageTest[]} tests */
function only(tests) {
  const file = join(ROOT, 'test-results/slice.txt');
  writeFileSync(file, tests.map((test) => [test.file, ...test.path].join(' › ')).join('\n'));
  return ['--test-list', file];
}

/**
 * Those tests, in an order drawn from the commit.
 * @returns {Promise<(number: number) => Promise<Lot | null>>}
 */
async function shuffledPages() {
  const rankOf = (/** @type {string[]} */ words) =>
    createHash('sha256')
      .update(`${drawn} ${words.join(' ')}`)
      .digest('hex');
  const all = (await pageTests(['--list']))
    .map((test) => ({ test, rank: rankOf([test.file, ...test.path]) }))
    .sort((a, b) => (a.rank < b.rank ? -1 : 1))
    .map(({ test }) => test);
  return async (number) => {
    const lot = all.slice(number * LOT.tests, (number + 1) * LOT.tests);
    if (lot.length === 0) return null;
    const isWrong = (/** @type {{ status: string }} */ { status }) => status === 'unexpected';
    const failures = (await pageTests(only(lot))).filter(isWrong).map((test) => ({
      what: `${test.file}:${test.line} ${test.path.join(' › ')}\n${test.error.slice(0, 1500)}`,
      shows: `E2E_DEEP=left npm run e2e -- ${test.file}:${test.line}`,
      failsIn: async (/** @type {string} */ folder) =>
        (await pageTests(only([test]), folder)).some(isWrong),
    }));
    return { told: `${number * LOT.tests + lot.length} of ${all.length} tests`, failures };
  };
}

/** Laid out when it is first asked for. @type {ReturnType<typeof layOutEarlier> | undefined} */
let earlier;

/**
 * @param {Failure} failure
 * @returns {Promise<string | null>} the commit at which it failed too; null if it is new
 */
async function failedBefore({ failsIn }) {
  const place = await (earlier ??= layOutEarlier());
  return place !== null && (await failsIn(place.folder)) ? place.commit : null;
}

/**
 * Does one lot after the other while one more is likely to end in time; one at least.
 * @param {string} name
 * @param {number} share of the time
 * @param {() => Promise<(number: number) => Promise<Lot | null>>} begin
 * @returns {import('./lib/stages.mjs').Stage}
 */
function inLots(name, share, begin) {
  const run = async () => {
    const end = performance.now() + share * minutes * 60_000;
    const next = await begin();
    /** @type {string[]} */
    const lines = [];
    let [told, code] = ['nothing', 0];
    for (let number = 0, lotMs = 0; number === 0 || performance.now() + lotMs < end; number += 1) {
      const from = performance.now();
      const lot = await next(number);
      lotMs = performance.now() - from;
      if (lot === null) break;
      told = lot.told;
      for (const failure of lot.failures) {
        // One that is new is enough to stop the change: the others are only told.
        const since = code === 0 ? await failedBefore(failure) : null;
        if (since === null) code = 1;
        const word = since === null ? 'Fails' : `Known, fails at ${since.slice(0, 12)} too`;
        lines.push(`${word}: ${failure.what}`, `  ${failure.shows}`);
      }
    }
    return { code, output: [`${name}: ${told}`, ...lines].join('\n') };
  };
  return { name, run, tells: true };
}

/** The unit tests that `npm test` leaves out, and those of which it does a part: they import `amount.ts`. */
const longTests = () =>
  node(
    [
      ...[tool('vitest/vitest.mjs'), 'related', '--run', '--reporter=dot'],
      ...['src/lib/testing/amount.ts', ...LONG_TESTS],
    ],
    {
      env: { CONCLAVE_WHOLE: '1' },
    },
  );

const longPages = () => node([join(ROOT, 'scripts/e2e.mjs')], { env: { E2E_DEEP: 'long' } });

const workload = WORKLOADS[drawn % WORKLOADS.length] ?? '';
const { failed } = await performAll([
  [
    { ...stage('engines', join(ROOT, 'scripts/engines.mjs')), tells: true },
    stage('package', join(ROOT, 'scripts/packed.mjs')),
    { name: 'long unit tests', run: longTests },
    { name: 'long page tests', run: longPages },
    inLots('swarm', 0.4, async () => trials(LOT.trials, [])),
    inLots(workload, 0.1, async () => trials(LOT.loaded, ['--workload', workload])),
    inLots('page', 0.5, shuffledPages),
  ],
]);
(await earlier)?.remove();
process.exitCode = failed === 0 ? 0 : 1;
