/**
 * Takes a mid-election screenshot of every non-default variant, because each protocol looks
 * different.
 */
import { loadAlgorithm } from '../../src/algorithms/registry';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { test } from '../support/playwrightFixtures';
import type { ScreenshotViewport } from './picture';
import {
  SCREENSHOT_ALGORITHM_IDS,
  getScreenshotPath,
  openPageAtMoment,
  formatViewport,
  SCREENSHOT_THEMES,
  emulateTheme,
} from './picture';

const CASES: readonly (readonly [number, ScreenshotViewport])[] = [
  [5, { width: 1280, height: 800 }],
  [9, { width: 1280, height: 800 }],
  [5, { width: 390, height: 844 }],
];

const VARIANTS = (
  await Promise.all(
    SCREENSHOT_ALGORITHM_IDS.map(async (id) => {
      const { variantNames = [] } = (await loadAlgorithm(id)) ?? {};
      return variantNames.slice(1).map((variant) => ({ id, variant }));
    }),
  )
).flat();

for (const { id, variant } of VARIANTS) {
  for (const [nodes, size] of CASES) {
    test(`${id}, ${variant}, ${nodes} nodes, ${formatViewport(size)}`, async ({ page }) => {
      await page.setViewportSize(size);
      await emulateTheme(page, 'paper');
      await openPageAtMoment(
        page,
        await findMomentInClusterState('election', id, nodes, { params: { variant } }),
      );
      for (const theme of SCREENSHOT_THEMES) {
        await emulateTheme(page, theme);
        await page.screenshot({
          path: getScreenshotPath(`${id}-${variant}`, 'election', nodes, size, theme),
        });
      }
    });
  }
}
