/**
 * Runs Playwright in Chromium against the production build, with its Content Security Policy.
 * E2E_MODE selects the browser tests, the screenshots or the page benchmarks; the npm scripts set it.
 */
import { join } from 'node:path';
import { defineConfig } from 'playwright/test';
import type { PlaywrightTestConfig } from 'playwright/test';
import type { ConclaveFixtures } from '../e2e/support/playwrightFixtures';
import { findBrowser, CHROMIUM_MISSING_MESSAGE, LAUNCH_ARGS } from '../scripts/lib/findBrowser.mjs';
import { ROOT } from '../scripts/lib/project.mjs';

type Config = PlaywrightTestConfig<ConclaveFixtures>;

const mode = process.env['E2E_MODE'] ?? 'tests';
const port = Number(process.env['E2E_PORT'] ?? 4174);
const executablePath = findBrowser();
if (executablePath === null) throw new Error(CHROMIUM_MISSING_MESSAGE);

/** A test page lives for a second or two, too short for JIT optimization or a process of its own to pay off. */
const SHORT_LIVED_PAGE_ARGS = ['--js-flags=--no-opt --no-maglev', '--process-per-site'];

const TESTS: Config = {
  testDir: join(ROOT, 'e2e'),
  testIgnore: ['shots/**', 'bench/**'],
  timeout: 120_000,
  reporter: [
    ['line'],
    ['json', { outputFile: join(ROOT, 'test-results/page.json') }],
    ['html', { open: 'never', outputFolder: join(ROOT, 'playwright-report') }],
  ],
  use: {
    speedFactor: 6,
    runsIdleCallbacks: false,
    trace: { mode: 'on-first-retry', screenshots: false, sources: false },
    launchOptions: { executablePath, args: [...LAUNCH_ARGS, ...SHORT_LIVED_PAGE_ARGS] },
  },
};

/** Screenshots and benchmarks run the page at its real speed. */
const REAL_SPEED: Config = {
  reporter: [['list']],
  use: {
    speedFactor: 1,
    runsIdleCallbacks: true,
    launchOptions: { executablePath, args: LAUNCH_ARGS },
  },
};

const SCREENSHOTS: Config = {
  ...REAL_SPEED,
  testDir: join(ROOT, 'e2e/shots'),
  timeout: 120_000,
  globalTimeout: 1_800_000,
};

const MODES: Record<string, Config> = {
  tests: TESTS,
  shots: {
    ...SCREENSHOTS,
    projects: [
      {
        name: 'matrix',
        testMatch: ['matrix', 'timeline', 'variants', 'workloads'].map(
          (name) => `**/${name}.shots.ts`,
        ),
      },
      { name: 'sheets', testMatch: '**/sheets.shots.ts', dependencies: ['matrix'] },
    ],
  },
  readme: { ...SCREENSHOTS, projects: [{ name: 'readme', testMatch: '**/docs.shots.ts' }] },
  bench: {
    ...REAL_SPEED,
    testDir: join(ROOT, 'e2e/bench'),
    testMatch: '**/*.bench.ts',
    // Parallel benchmarks would compete for the CPU.
    workers: 1,
    timeout: 180_000,
    globalTimeout: 900_000,
    use: { ...REAL_SPEED.use, isolatedContext: true },
  },
};

const selected = MODES[mode];
if (selected === undefined) {
  throw new Error(`Unknown mode '${mode}'. Use one of: ${Object.keys(MODES).join(', ')}.`);
}

export default defineConfig<ConclaveFixtures>({
  // Playwright empties this folder before each run, so the JSON reports are written next to it.
  outputDir: join(ROOT, 'test-results/page'),
  workers: 2,
  fullyParallel: true,
  // A flaky test is a bug. CI retries once so that a busy runner does not block a change, and reports it.
  retries: process.env['CI'] ? 1 : 0,
  timeout: 30_000,
  expect: { timeout: 10_000 },
  forbidOnly: Boolean(process.env['CI']),
  projects: [{ name: 'chromium' }],
  webServer: {
    command: `node node_modules/vite/bin/vite.js preview --strictPort --host 127.0.0.1 --port ${port}`,
    cwd: ROOT,
    url: `http://127.0.0.1:${port}/`,
    // Playwright sets FORCE_COLOR, and Node warns if NO_COLOR is set too.
    env: { NODE_NO_WARNINGS: '1' },
    reuseExistingServer: false,
    timeout: 30_000,
  },
  ...selected,
  use: {
    baseURL: `http://127.0.0.1:${port}/`,
    viewport: { width: 1280, height: 800 },
    locale: 'en-US',
    timezoneId: 'UTC',
    ...selected.use,
  },
});
