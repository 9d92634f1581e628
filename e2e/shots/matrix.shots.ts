/** Takes screenshots of every algorithm and state at every screen size, in both themes. */
import { test } from '../support/playwrightFixtures';
import {
  SCREENSHOT_ALGORITHM_IDS,
  getScreenshotPath,
  SCREENSHOT_NODE_COUNTS,
  tryOpenPageInClusterState,
  SCREENSHOT_VIEWPORTS,
  formatViewport,
  SCREENSHOT_CLUSTER_STATES,
  SCREENSHOT_THEMES,
  emulateTheme,
} from './picture';

for (const algorithm of SCREENSHOT_ALGORITHM_IDS) {
  for (const state of SCREENSHOT_CLUSTER_STATES) {
    for (const nodes of SCREENSHOT_NODE_COUNTS) {
      for (const size of SCREENSHOT_VIEWPORTS) {
        test(`${algorithm}, ${state}, ${nodes} nodes, ${formatViewport(size)}`, async ({
          page,
        }) => {
          await page.setViewportSize(size);
          await emulateTheme(page, 'paper');
          if (!(await tryOpenPageInClusterState(page, algorithm, state, nodes))) return;
          for (const theme of SCREENSHOT_THEMES) {
            await emulateTheme(page, theme);
            await page.screenshot({
              path: getScreenshotPath(algorithm, state, nodes, size, theme),
            });
          }
        });
      }
    }
  }
}
