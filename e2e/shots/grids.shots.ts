/** Takes screenshots of each grid at each size, and combines those of an activity into a contact sheet. */
import { GRID_SIZES, GRID_TOURS, takeTour } from '../support/gridScreens';
import { PAUSED, test } from '../support/playwrightFixtures';
import { formatScreen } from '../support/screens';
import type { Cell } from './contactSheet';
import { showContactSheet } from './contactSheet';
import { SCREENSHOT_FOLDER } from './picture';

test.use(PAUSED);

/** Small screens are shown at half their size, and large ones smaller. */
const COLUMN_WIDTHS = GRID_SIZES.map(({ width }) => Math.round(Math.min(width / 2, 480)));

for (const [name, tour] of Object.entries(GRID_TOURS))
  test(`grids: ${name}`, async ({ page, context }) => {
    const toPath = (file: string): string =>
      `${SCREENSHOT_FOLDER}/grids/${file.replaceAll(' ', '-')}.png`;
    const cells: Cell[] = [];
    await takeTour(page, tour, async ({ screen, size, hasNotice }) => {
      const title = `${screen} ${formatScreen(size)}`;
      const path = toPath(`${name}/${title}${hasNotice ? ' notice' : ''}`);
      const picture = await page.screenshot({ path });
      if (!hasNotice)
        cells.push({ title, source: `data:image/png;base64,${picture.toString('base64')}` });
    });
    const sheet = await context.newPage();
    await showContactSheet(sheet, cells, COLUMN_WIDTHS);
    await sheet.screenshot({ path: toPath(`sheet ${name}`), fullPage: true });
  });
