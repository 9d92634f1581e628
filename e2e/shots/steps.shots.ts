/**
 * Takes screenshots of Steps in a steady state, an election and a partition, at several
 * sizes.
 */
import { ConclavePage } from '../support/conclavePageObject';
import { StepsPage } from '../support/stepsPageObject';
import { test } from '../support/playwrightFixtures';
import type { TestClusterStateName } from '../support/findMomentInClusterState';
import type { ScreenshotViewport } from './picture';
import {
  SCREENSHOT_ALGORITHM_IDS,
  SCREENSHOT_FOLDER,
  tryOpenPageInClusterState,
  formatViewport,
  SCREENSHOT_THEMES,
  emulateTheme,
} from './picture';

const DESKTOP: ScreenshotViewport = { width: 1280, height: 800 };
const PHONE: ScreenshotViewport = { width: 390, height: 844 };

const CASES: readonly (readonly [TestClusterStateName, number, ScreenshotViewport])[] = [
  ['rest', 5, DESKTOP],
  ['election', 5, DESKTOP],
  ['two-leaders', 5, DESKTOP],
  ['election', 25, DESKTOP],
  ['two-leaders', 5, PHONE],
];

for (const algorithm of SCREENSHOT_ALGORITHM_IDS) {
  for (const [state, nodes, size] of CASES) {
    test(`steps: ${algorithm}, ${state}, ${nodes} nodes, ${formatViewport(size)}`, async ({
      page,
    }) => {
      await page.setViewportSize(size);
      await emulateTheme(page, 'paper');
      if (!(await tryOpenPageInClusterState(page, algorithm, state, nodes))) return;
      await new StepsPage(new ConclavePage(page)).open();
      for (const theme of SCREENSHOT_THEMES) {
        await emulateTheme(page, theme);
        const name = `steps-${state}-${nodes}-${formatViewport(size)}-${theme}.png`;
        await page.screenshot({ path: `${SCREENSHOT_FOLDER}/${algorithm}/${name}` });
      }
    });
  }
}
