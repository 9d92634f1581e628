/** The benchmarks of the page: one at a time, so that nothing else takes the two cores. */
import { defineConfig } from 'playwright/test';
import base from './playwright.config';
import { LAUNCH_ARGS } from './scripts/lib/browser.mjs';

export default defineConfig(base, {
  testDir: 'e2e/bench',
  testIgnore: [],
  testMatch: '**/*.bench.ts',
  workers: 1,
  timeout: 180_000,
  globalTimeout: 900_000,
  reporter: [['list']],
  use: {
    trace: 'off',
    alone: true,
    hurry: 1,
    rests: true,
    launchOptions: { ...base.use?.launchOptions, args: LAUNCH_ARGS },
  },
});
