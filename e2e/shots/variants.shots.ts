/**
 * Takes a mid-election screenshot of every non-default variant, because each protocol looks
 * different.
 */
import { loadAlgorithm } from '../../src/algorithms/registry';
import { findStateMoment } from '../support/clusterStates';
import { test } from '../support/fixtures';
import type { Viewport } from './picture';
import {
  ALGORITHMS,
  getScreenshotPath,
  showMoment,
  formatViewport,
  THEMES,
  emulateTheme,
} from './picture';

const CASES: readonly (readonly [number, Viewport])[] = [
  [5, { width: 1280, height: 800 }],
  [9, { width: 1280, height: 800 }],
  [5, { width: 390, height: 844 }],
];

const VARIANTS = (
  await Promise.all(
    ALGORITHMS.map(async (id) => {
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
      await showMoment(page, await findStateMoment('election', id, nodes, { params: { variant } }));
      for (const theme of THEMES) {
        await emulateTheme(page, theme);
        await page.screenshot({
          path: getScreenshotPath(`${id}-${variant}`, 'election', nodes, size, theme),
        });
      }
    });
  }
}
