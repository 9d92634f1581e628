/** Runs Playwright's own runner on the built page: the browser tests, the pictures, the page's benchmarks. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ensureBrowser } from './browser.mjs';
import { ROOT, buildIfStale, freePort, node, tool } from './project.mjs';

/**
 * Gets a browser, builds the page if it is stale, and runs the tests of one configuration.
 * @param {string} mode a mode of config/playwright.config.ts
 * @param {string[]} args passed on to Playwright
 * @param {import('./project.mjs').RunOptions} [options]
 */
export async function playwright(mode, args, options = {}) {
  const browser = await ensureBrowser();
  await buildIfStale();
  // A port of its own for each run, so that two runs at a time do not meet.
  const port = String(process.env['E2E_PORT'] ?? (await freePort()));
  return node([tool('playwright/cli.js'), 'test', '-c', 'config/playwright.config.ts', ...args], {
    ...options,
    env: { ...options.env, E2E_DEEP: mode, E2E_PORT: port, E2E_CHROMIUM: browser },
  });
}

/**
 * Runs one set of browser tests. A test that passes only on its retry is listed in `warnings`.
 * @param {string} set `quick`, `long`, `slow`, `matrix` or `left`: see playwright.config.ts
 * @param {string[]} args passed on to Playwright
 * @returns {Promise<import('./stages.mjs').Outcome>}
 */
export async function runBrowserTests(set, args = []) {
  const report = join(ROOT, `test-results/page-${set}.json`);
  rmSync(report, { force: true });
  const result = await playwright(set, args);
  const tests = testsIn(report);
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
    warnings: select('flaky').map(
      ({ file, line, path, error }) =>
        `FLAKY, passed only on retry: ${file}:${line} ${path.join(' › ')}\n${error.slice(0, 1500)}`,
    ),
  };
}

/**
 * The whole of a script that only runs one configuration and shows what it says.
 * @param {string} mode
 */
export async function playwrightScript(mode) {
  try {
    const { code } = await playwright(mode, process.argv.slice(2), { show: true });
    process.exitCode = code;
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    process.exitCode = 1;
  }
}

/**
 * @typedef {{ file: string, line: number, path: string[], status: string, error: string }} PageTest `path`: its
 *   title and those it stands under; `status`: expected, unexpected, flaky or skipped; `error`: the first one
 */

/**
 * The tests in a report of Playwright's own form; null where there is none.
 * @param {string} file
 * @returns {PageTest[] | null}
 */
export function testsIn(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8')).suites.flatMap((/** @type {any} */ suite) =>
      testsOf(suite, []),
    );
  } catch {
    return null;
  }
}

/**
 * @param {any} suite
 * @param {string[]} above
 * @returns {PageTest[]}
 */
function testsOf(suite, above) {
  return [
    ...(suite.suites ?? []).flatMap((/** @type {any} */ inner) =>
      testsOf(inner, [...above, inner.title]),
    ),
    ...suite.specs.flatMap((/** @type {any} */ { file, line, title, tests }) =>
      tests.map((/** @type {any} */ { status, results }) => ({
        ...{ file, line, status, path: [...above, title] },
        error: results.find((/** @type {any} */ one) => one.error)?.error.message ?? '',
      })),
    ),
  ];
}
