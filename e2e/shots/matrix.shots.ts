/** Takes screenshots of every algorithm and state at every screen size, in both themes. */
import { test } from '../support/fixtures';
import {
  ALGORITHMS,
  getScreenshotPath,
  NODE_COUNTS,
  showStateIfReachable,
  VIEWPORTS,
  formatViewport,
  STATES,
  THEMES,
  emulateTheme,
} from './picture';

for (const algorithm of ALGORITHMS) {
  for (const state of STATES) {
    for (const nodes of NODE_COUNTS) {
      for (const size of VIEWPORTS) {
        test(`${algorithm}, ${state}, ${nodes} nodes, ${formatViewport(size)}`, async ({
          page,
        }) => {
          await page.setViewportSize(size);
          await emulateTheme(page, 'paper');
          if (!(await showStateIfReachable(page, algorithm, state, nodes))) return;
          for (const theme of THEMES) {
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
