/** The browser tests: the production build, in Chromium, under the policy it ships with. */
import { defineConfig } from 'playwright/test';
import type { Guard } from './e2e/support/test';
import { findBrowser, HOW_TO_GET_ONE, LAUNCH_ARGS } from './scripts/lib/browser.mjs';

const port = Number(process.env['E2E_PORT'] ?? 4174);
/**
 * `npm test` leaves out what is marked `@slow` (more ways or sizes of a thing of which another test stays
 * behind) or `@deep` (every size and theme, a thousand random instants): `npm run test:deep` runs them as
 * `slow` and `matrix`, `npm run test:slice` a fixed sample of both (`left`). Both run what is `@long`.
 */
const which = process.env['E2E_DEEP'] ?? 'quick';
const chosen = {
  slow: { grep: /@slow/, grepInvert: /@deep/ },
  matrix: { grep: /@deep/ },
  long: { grep: /@long/ },
  left: { grep: /@slow|@deep/ },
}[which] ?? { grepInvert: /@slow|@deep|@long/ };
const executablePath = findBrowser();
if (executablePath === null) throw new Error(HOW_TO_GET_ONE);

/**
 * A page of a test lives for a second or two: it is done before its code would be compiled for speed, and one
 * that is opened beside another of ours need not start a process.
 */
const SHORT_LIVED = ['--js-flags=--no-opt --no-maglev', '--process-per-site'];

export default defineConfig<Guard>({
  testDir: 'e2e',
  testIgnore: ['shots/**', 'bench/**'],
  ...chosen,
  // Emptied before each run, so the reports stand beside it.
  outputDir: 'test-results/page',
  workers: 2,
  fullyParallel: true,
  // A flaky test is a bug. CI retries once so that a busy runner does not block a change, and reports it.
  retries: process.env['CI'] ? 1 : 0,
  expect: { timeout: 10_000 },
  forbidOnly: Boolean(process.env['CI']),
  // One of the matrix looks at many states of the page.
  timeout: which === 'matrix' || which === 'left' ? 120_000 : 30_000,
  // The matrix also exports every library scenario as PNG, GIF and video.
  globalTimeout: { quick: 840_000, matrix: 7_200_000 }[which] ?? 1_500_000,
  reporter: [
    ['line'],
    ['json', { outputFile: `test-results/page-${which}.json` }],
    ['html', { open: 'never' }],
  ],
  use: {
    baseURL: `http://127.0.0.1:${port}/`,
    viewport: { width: 1280, height: 800 },
    hurry: 6,
    rests: which !== 'quick',
    locale: 'en-US',
    timezoneId: 'UTC',
    trace: { mode: 'on-first-retry', screenshots: false, sources: false },
    launchOptions: { executablePath, args: [...LAUNCH_ARGS, ...SHORT_LIVED] },
  },
  projects: [{ name: 'chromium' }],
  webServer: {
    command: `node node_modules/vite/bin/vite.js preview --strictPort --host 127.0.0.1 --port ${port}`,
    url: `http://127.0.0.1:${port}/`,
    // Playwright asks for colours where a pipe has just asked for none; Node would remark on both.
    env: { NODE_NO_WARNINGS: '1' },
    reuseExistingServer: false,
    timeout: 30_000,
  },
});
