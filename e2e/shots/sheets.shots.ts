/**
 * Combines the screenshots into contact sheets, in color and grayscale. There is one sheet per
 * algorithm, size and theme, with states as rows and node counts as columns.
 */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { expect, test } from 'playwright/test';
import type { Cell } from './contactSheet';
import { showContactSheet } from './contactSheet';
import type { ScreenshotViewport, ScreenshotTheme } from './picture';
import {
  SCREENSHOT_ALGORITHM_IDS,
  getScreenshotPath,
  SCREENSHOT_FOLDER,
  SCREENSHOT_NODE_COUNTS,
  SCREENSHOT_VIEWPORTS,
  formatViewport,
  SCREENSHOT_CLUSTER_STATES,
  SCREENSHOT_THEMES,
} from './picture';

const TRANSPARENT_PIXEL =
  'data:image/gif;base64,R0lGODlhAQABAIAAAAAAAP///yH5BAEAAAAALAAAAAABAAEAAAIBRAA7';

async function loadCells(
  algorithm: string,
  size: ScreenshotViewport,
  theme: ScreenshotTheme,
): Promise<readonly Cell[]> {
  const cells = SCREENSHOT_CLUSTER_STATES.flatMap((state) =>
    SCREENSHOT_NODE_COUNTS.map((nodes) => ({
      title: `${algorithm} · ${state} · ${nodes} nodes · ${formatViewport(size)} · ${theme}`,
      file: getScreenshotPath(algorithm, state, nodes, size, theme),
    })),
  );
  return Promise.all(
    cells.map(async ({ title, file }) => {
      // A screenshot may be missing if the algorithm never reaches that state. Only the election
      // screenshot is required.
      if (!existsSync(file)) {
        expect(title, `${file} was made before`).not.toContain('election');
        return { title: `${title}: does not happen`, source: TRANSPARENT_PIXEL };
      }
      return { title, source: `data:image/png;base64,${await readFile(file, 'base64')}` };
    }),
  );
}

for (const algorithm of SCREENSHOT_ALGORITHM_IDS) {
  for (const size of SCREENSHOT_VIEWPORTS) {
    for (const theme of SCREENSHOT_THEMES) {
      test(`contact sheet for ${algorithm}, ${formatViewport(size)}, ${theme}`, async ({
        page,
      }) => {
        const cells = await loadCells(algorithm, size, theme);
        const wide = size.width < 600 ? 390 : 860;
        await showContactSheet(
          page,
          cells,
          SCREENSHOT_NODE_COUNTS.map(() => wide),
        );
        const name = `${SCREENSHOT_FOLDER}/sheet-${algorithm}-${formatViewport(size)}-${theme}`;
        await page.screenshot({ path: `${name}.png`, fullPage: true });
        await page.evaluate(() => {
          document.documentElement.style.filter = 'grayscale(1)';
        });
        await page.screenshot({ path: `${name}-grey.png`, fullPage: true });
      });
    }
  }
}
