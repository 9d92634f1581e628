/** Runs Playwright on the built app, for browser tests, screenshots and page benchmarks. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { bundleBrowserTests } from './bundleBrowserTests.mjs';
import { ensureBrowser } from './findBrowser.mjs';
import { ROOT, buildIfStale, runNode, resolveTool } from './project.mjs';

/**
 * Installs a browser and rebuilds the app if necessary, then runs Playwright.
 * @param {string} mode a mode of config/playwright.config.ts
 * @param {string[]} args passed on to Playwright
 * @param {import('./project.mjs').RunOptions} [options]
 */
export async function runPlaywright(mode, args, options = {}) {
  const browser = await ensureBrowser();
  await buildIfStale();
  if (mode === 'tests') await bundleBrowserTests();
  return runNode(
    [resolveTool('playwright/cli.js'), 'test', '-c', 'config/playwright.config.ts', ...args],
    {
      ...options,
      env: { ...options.env, E2E_MODE: mode, E2E_CHROMIUM: browser },
    },
  );
}

const SET_ARGS = { quick: ['--grep-invert=@full'], full: ['--grep=@full'], all: [] };

/**
 * Runs one set of browser tests. Every test that was retried is listed in `warnings`.
 * @param {import('./testStages.mjs').TestSet} set
 * @returns {Promise<import('./testStages.mjs').Outcome>}
 */
export async function runBrowserTests(set) {
  const report = join(ROOT, `test-results/page-${set}.json`);
  rmSync(report, { force: true });
  const result = await runPlaywright('tests', SET_ARGS[set], {
    env: { PLAYWRIGHT_JSON_OUTPUT_FILE: report },
  });
  const tests = readTestReport(report);
  if (tests === null) return { ...result, code: result.code || 1 };
  const select = (/** @type {string[]} */ ...statuses) =>
    tests.filter(({ status }) => statuses.includes(status));
  return {
    ...result,
    counts: {
      passed: select('expected', 'flaky').length,
      failed: select('unexpected').length,
      skipped: select('skipped').length,
    },
    warnings: describeRetries(tests),
  };
}

/**
 * @param {BrowserTest[]} tests
 * @returns {string[]} a message for each test that was retried, with the error of each attempt
 */
export function describeRetries(tests) {
  return tests
    .filter(({ attempts }) => attempts.length > 1)
    .map(({ file, line, path, status, attempts }) =>
      [
        `${status === 'flaky' ? 'FLAKY, passed only on retry' : 'RETRIED, and failed again'}: ${file}:${line} ${path.join(' › ')}`,
        ...attempts.map((outcome, index) => `Attempt ${index + 1}: ${outcome.slice(0, 1500)}`),
      ].join('\n'),
    );
}

/**
 * Runs Playwright with this process's arguments, and passes on its output and exit code.
 * @param {string} mode
 */
export async function runPlaywrightScript(mode) {
  try {
    const { code } = await runPlaywright(mode, process.argv.slice(2), { inheritStdio: true });
    process.exitCode = code;
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    process.exitCode = 1;
  }
}

/**
 * @typedef {{ file: string, line: number, path: string[], status: string, attempts: string[] }} BrowserTest `path`: the
 *   titles of the enclosing suites and the test; `status`: expected, unexpected, flaky or skipped; `attempts`: the
 *   error or status of each attempt
 */

/**
 * Lists the tests in a Playwright JSON report. Returns null if the report is missing or unreadable.
 * @param {string} file
 * @returns {BrowserTest[] | null}
 */
export function readTestReport(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8')).suites.flatMap((/** @type {any} */ suite) =>
      flattenSuite(suite, []),
    );
  } catch {
    return null;
  }
}

/**
 * @param {any} suite
 * @param {string[]} parentTitles
 * @returns {BrowserTest[]}
 */
function flattenSuite(suite, parentTitles) {
  return [
    ...(suite.suites ?? []).flatMap((/** @type {any} */ inner) =>
      flattenSuite(inner, [...parentTitles, inner.title]),
    ),
    ...suite.specs.flatMap((/** @type {any} */ { file, line, title, tests }) =>
      tests.map((/** @type {any} */ { status, results }) => ({
        file,
        line,
        status,
        path: [...parentTitles, title],
        attempts: results.map(
          (/** @type {any} */ result) => result.error?.message ?? result.status,
        ),
      })),
    ),
  ];
}
