/**
 * The pictures: same page, same browser, no report. `matrix` makes them, `sheets` puts them together;
 * `readme` makes those of the README and the tutorial, on request (`npm run shots -- --readme`).
 */
import { defineConfig } from 'playwright/test';
import base from './playwright.config';
import { LAUNCH_ARGS } from './scripts/lib/browser.mjs';

const forReadme = { name: 'readme', testMatch: '**/docs.shots.ts' };
const matrix = [
  {
    name: 'matrix',
    testMatch: ['matrix', 'timeline', 'variants', 'workloads'].map((name) => `**/${name}.shots.ts`),
  },
  { name: 'sheets', testMatch: '**/sheets.shots.ts', dependencies: ['matrix'] },
];

export default defineConfig(base, {
  testDir: 'e2e/shots',
  testIgnore: [],
  grep: /./,
  grepInvert: /$^/,
  timeout: 120_000,
  globalTimeout: 1_800_000,
  reporter: [['list']],
  use: {
    trace: 'off',
    hurry: 1,
    rests: true,
    launchOptions: { ...base.use?.launchOptions, args: LAUNCH_ARGS },
  },
  projects: process.env['SHOTS_README'] ? [forReadme] : matrix,
});
