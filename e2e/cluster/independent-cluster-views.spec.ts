/** Tests that two cluster views on one page are independent. */
import { readFile } from 'node:fs/promises';
import { extname, join } from 'node:path';
import type { Locator, Page } from 'playwright/test';
import { build } from 'vite';
import { parseNodeIdFromAriaLabel } from '../support/conclavePageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';

const ROOT = join(import.meta.dirname, '../..');
const BUILT = join(ROOT, 'node_modules/.cache/conclave-stages');
const TYPES: { readonly [end: string]: string } = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
};

test.beforeAll(async () => {
  test.setTimeout(120_000);
  await build({
    root: join(ROOT, 'e2e/stages'),
    configFile: false,
    base: './',
    logLevel: 'error',
    build: { outDir: BUILT, emptyOutDir: true, modulePreload: { polyfill: false } },
  });
});

/** Opens a test-only page that shows two clusters. */
async function open(page: Page): Promise<void> {
  await page.route('**/stages/**', async (route) => {
    const { pathname } = new URL(route.request().url());
    const body = await readFile(join(BUILT, pathname.slice('/stages/'.length)));
    await route.fulfill({ body, contentType: TYPES[extname(pathname)] ?? 'font/woff2' });
  });
  await page.goto('./stages/index.html');
}

/**
 * Finds one of the two cluster views on the page by its region name, which is the name of its
 * algorithm.
 */
const getSide = (page: Page, name: string): Locator => page.getByRole('region', { name });

const getNodes = (side: Locator): Locator =>
  side.getByRole('group', { name: 'Cluster view' }).getByRole('button');

const getNode = (side: Locator, id: string): Locator =>
  side.getByRole('button', { name: new RegExp(`^${id}:`) });

const getToolbar = (side: Locator, id: string): Locator =>
  side.getByRole('toolbar', { name: `Actions for ${id}` });

async function getCenter(node: Locator): Promise<{ readonly x: number; readonly y: number }> {
  const box = await node.boundingBox();
  if (box === null) throw new Error('the node is not drawn');
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** Returns the markup of one cluster view once it has stopped changing. */
async function getStableMarkup(side: Locator): Promise<string> {
  let last = '';
  const isStill = async (): Promise<boolean> => {
    const before = last;
    last = await side.evaluate((all) => new XMLSerializer().serializeToString(all));
    return last === before;
  };
  await expect.poll(isStill, { intervals: [300] }).toBe(true);
  return last;
}

/**
 * User interactions to try on one of the two clusters. Each function waits until its effect is
 * visible.
 */
const INTERACTIONS: { readonly [name: string]: (page: Page, side: Locator) => Promise<void> } = {
  'a click': async (_, side) => {
    await getNode(side, 'n2').click();
    await expect(getToolbar(side, 'n2')).toBeVisible();
  },
  'a drag': async (page, side) => {
    const { x, y } = await getCenter(getNode(side, 'n1'));
    await page.mouse.move(x, y);
    await page.mouse.down();
    await page.mouse.move(x + 60, y + 20, { steps: 4 });
    await page.mouse.up();
    await expect.poll(async () => (await getCenter(getNode(side, 'n1'))).x).toBeCloseTo(x + 60, 0);
  },
  'a move by key': async (page, side) => {
    const { x } = await getCenter(getNode(side, 'n3'));
    await getNode(side, 'n3').click({ button: 'right' });
    await side.getByRole('menuitem', { name: /^Move with arrow keys/ }).press('Enter');
    await expect(getNode(side, 'n3')).toBeFocused();
    await page.keyboard.press('Shift+ArrowRight');
    await page.keyboard.press('Enter');
    // The node's ring and labels can shift its bounding box by a pixel.
    await expect
      .poll(async () => Math.abs((await getCenter(getNode(side, 'n3'))).x - x - 48))
      .toBeLessThan(2);
  },
  play: async (_, side) => {
    const clock = side.locator('[data-clock]');
    const before = (await clock.textContent()) ?? '';
    await side.getByRole('button', { name: 'Play', exact: true }).click();
    await expect(clock).not.toHaveText(before);
    await side.getByRole('button', { name: 'Pause', exact: true }).click();
  },
  'a fault': async (_, side) => {
    await getNode(side, 'n2').click();
    await getToolbar(side, 'n2').getByRole('button', { name: 'Crash' }).click();
    await expect(getNode(side, 'n2')).toHaveAccessibleName(/crashed/);
  },
  'a closer look': async (page, side) => {
    const { x, y } = await getCenter(getNode(side, 'n3'));
    await page.mouse.move(x, y);
    await page.mouse.wheel(0, -400);
    await expect(side.getByRole('button', { name: 'Reset zoom' })).toBeVisible();
  },
};

/** Checks that each of the two cluster views draws the leader of its own run. */
async function expectOwnLeaders(page: Page): Promise<void> {
  const drawn = async (name: string): Promise<string> => {
    const leaders = getSide(page, name).getByRole('button', { name: /is the leader/ });
    const names = await leaders.evaluateAll((all) => all.map((one) => one.ariaLabel));
    return names.map(parseNodeIdFromAriaLabel).join(' ');
  };
  await expect(async () => {
    const expected: unknown = await page.evaluate(() => Reflect.get(window, 'leaders')());
    expect([await drawn('raft'), await drawn('bully')]).toEqual(expected);
  }).toPass();
}

test('interacting with one cluster view does not affect the other', FULL, async ({ page }) => {
  await open(page);
  await expect(getNodes(getSide(page, 'raft'))).toHaveCount(5);
  await expect(getNodes(getSide(page, 'bully'))).toHaveCount(4);
  await expectOwnLeaders(page);
  for (const [name, other] of [
    ['raft', 'bully'],
    ['bully', 'raft'],
  ] as const) {
    for (const [interaction, perform] of Object.entries(INTERACTIONS)) {
      const before = await getStableMarkup(getSide(page, other));
      await perform(page, getSide(page, name));
      expect(await getStableMarkup(getSide(page, other)), `${interaction} in ${name}`).toBe(before);
    }
    await expectOwnLeaders(page);
  }
});
