/**
 * Takes screenshots of every workload, with its extra nodes and messages, in a steady state and
 * during an election.
 */
import { WORKLOAD_ALGORITHM_PAIRS } from '../support/serviceTestSettings';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { test } from '../support/playwrightFixtures';
import {
  getScreenshotPath,
  openPageAtMoment,
  SCREENSHOT_VIEWPORTS,
  formatViewport,
  SCREENSHOT_THEMES,
  emulateTheme,
} from './picture';

for (const [kind, algorithm] of WORKLOAD_ALGORITHM_PAIRS) {
  for (const state of ['rest', 'election'] as const) {
    for (const size of SCREENSHOT_VIEWPORTS) {
      test(`${kind} on ${algorithm}, ${state}, ${formatViewport(size)}`, async ({ page }) => {
        await page.setViewportSize(size);
        await emulateTheme(page, 'paper');
        await openPageAtMoment(
          page,
          await findMomentInClusterState(state, algorithm, 5, { workload: { kind } }),
        );
        for (const theme of SCREENSHOT_THEMES) {
          await emulateTheme(page, theme);
          await page.screenshot({ path: getScreenshotPath(kind, state, 5, size, theme) });
        }
      });
    }
  }
}
