/**
 * Takes screenshots of every workload, with its extra nodes and messages, in a steady state and
 * during an election.
 */
import { WORKLOAD_ALGORITHM_PAIRS } from '../support/serviceScenarios';
import { findStateMoment } from '../support/clusterStates';
import { test } from '../support/fixtures';
import {
  getScreenshotPath,
  showMoment,
  VIEWPORTS,
  formatViewport,
  THEMES,
  emulateTheme,
} from './picture';

for (const [kind, algorithm] of WORKLOAD_ALGORITHM_PAIRS) {
  for (const state of ['rest', 'election'] as const) {
    for (const size of VIEWPORTS) {
      test(`${kind} on ${algorithm}, ${state}, ${formatViewport(size)}`, async ({ page }) => {
        await page.setViewportSize(size);
        await emulateTheme(page, 'paper');
        await showMoment(page, await findStateMoment(state, algorithm, 5, { workload: { kind } }));
        for (const theme of THEMES) {
          await emulateTheme(page, theme);
          await page.screenshot({ path: getScreenshotPath(kind, state, 5, size, theme) });
        }
      });
    }
  }
}
