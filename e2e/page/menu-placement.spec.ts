/**
 * Tests that toolbars, menus and cards appear next to their anchor without covering it or leaving
 * the window, and that the node menu is complete.
 */
import type { Locator, Page } from 'playwright/test';
import { expect, FULL, tagFullUnless, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { createShareLink } from '../support/runMomentShareLinks';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The largest distance at which a popover still looks attached to its anchor. */
const MAX_GAP_PX = 40;

async function getBox(locator: Locator): Promise<Box> {
  const box = await locator.boundingBox();
  if (box === null) throw new Error('nothing is drawn there');
  return box;
}

/** Returns the bounding boxes of a node's disc and its visible labels. */
async function getNodeBoxes(conclave: ConclavePage, id: string): Promise<readonly Box[]> {
  const labels = conclave.stage.locator(`[data-label="${id}"] text`);
  const all = [conclave.node(id).locator('.node-disc'), ...(await labels.all())];
  const shown = await Promise.all(all.map(async (one) => ((await one.isVisible()) ? one : null)));
  return Promise.all(shown.filter((one) => one !== null).map(getBox));
}

function overlaps(a: Box, b: Box): boolean {
  return (
    Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) > 1 &&
    Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) > 1
  );
}

function getGap(a: Box, b: Box): number {
  return Math.hypot(
    Math.max(b.x - a.x - a.width, 0, a.x - b.x - b.width),
    Math.max(b.y - a.y - a.height, 0, a.y - b.y - b.height),
  );
}

function findPlacementProblems(
  what: string,
  box: Box,
  parts: readonly Box[],
  page: Page,
  mustBeNear: boolean,
): string[] {
  const size = page.viewportSize() ?? { width: 0, height: 0 };
  const problems: string[] = [];
  if (parts.some((part) => overlaps(box, part))) problems.push(`${what} covers what it belongs to`);
  const inside =
    box.x >= 0 &&
    box.y >= 0 &&
    box.x + box.width <= size.width &&
    box.y + box.height <= size.height;
  if (!inside) problems.push(`${what} leaves the window`);
  const distance = Math.min(...parts.map((part) => getGap(box, part)));
  if (mustBeNear && distance > MAX_GAP_PX)
    problems.push(`${what} is ${Math.round(distance)} px away`);
  return problems;
}

const SIZES = [
  { width: 1280, height: 800 },
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
  { width: 320, height: 640 },
] as const;

for (const size of SIZES) {
  for (const nodes of [5, 9]) {
    test(
      `toolbars and menus are placed correctly for ${nodes} nodes at ${size.width}x${size.height}`,
      tagFullUnless(nodes === 5 && size.width === 1280),
      async ({ page }) => {
        await page.setViewportSize(size);
        const conclave = new ConclavePage(page);
        await conclave.open((await findMomentInClusterState('rest', 'raft', nodes)).fragment);
        const problems: string[] = [];
        for (let index = 1; index <= nodes; index += 1) {
          const id = `n${index}`;
          const parts = await getNodeBoxes(conclave, id);
          await conclave.node(id).click();
          const bar = conclave.toolbar(id);
          await expect(bar).toBeVisible();
          problems.push(
            ...findPlacementProblems(`toolbar of ${id}`, await getBox(bar), parts, page, true),
          );
          await bar.getByRole('button', { name: 'More' }).click();
          const menu = page.getByRole('menu', { name: id, exact: true });
          await expect(menu).toBeVisible();
          const box = await getBox(menu.locator('xpath=..'));
          // On a phone, the menu is a bottom sheet and need not be near the node.
          problems.push(
            ...findPlacementProblems(`menu of ${id}`, box, parts, page, size.width >= 640),
          );
          await page.keyboard.press('Escape');
          await expect(menu).toHaveCount(0);
        }
        expect(problems).toEqual([]);
      },
    );
  }
}

test(
  'opening a submenu and going back moves neither the menu nor the nodes',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
    const before = await conclave.getNodeCenter('n2');
    await conclave.node('n2').click({ button: 'right' });
    const menu = page.getByRole('menu', { name: 'n2', exact: true });
    const at = await getBox(menu.locator('xpath=..'));
    await menu.getByRole('menuitem', { name: 'Clock' }).click();
    const inside = await getBox(page.getByRole('menu', { name: 'n2: Clock' }).locator('xpath=..'));
    expect([inside.x, inside.y]).toEqual([at.x, at.y]);
    await page.getByRole('button', { name: 'Back', exact: true }).click();
    const back = await getBox(menu.locator('xpath=..'));
    expect([back.x, back.y]).toEqual([at.x, at.y]);
    expect(await conclave.getNodeCenter('n2'), 'selecting shifts nothing').toEqual(before);
  },
);

test('the node menu lists every applicable action', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const names = async (id: string): Promise<readonly string[]> => {
    await conclave.node(id).click({ button: 'right' });
    const items = page.getByRole('menu', { name: id, exact: true }).getByRole('menuitem');
    await expect(items.first()).toBeVisible();
    const all = await items.evaluateAll((list) =>
      list.map((item) => item.ariaLabel ?? item.querySelector('span')?.textContent ?? ''),
    );
    await page.keyboard.press('Escape');
    return all;
  };
  expect(await names('n2')).toEqual([
    'Crash',
    'Pause',
    'Force timeout',
    'Isolate',
    'Send a request',
    'Link to',
    'One-way partition',
    'Fire a timer',
    'Pause and resume',
    'Clock',
    'Crash and wipe disk',
    'Disk',
    'Client request',
    'Ask the node to',
    'Membership',
    'Hold events',
    'Move with arrow keys',
  ]);
  await page.keyboard.press('c');
  await expect(conclave.node('n2')).toHaveAccessibleName('n2: crashed');
  const down = await names('n2');
  expect(down).toContain('Restart');
  expect(down, 'a dead node can be removed').toContain('Membership');
  expect(down).not.toContain('Crash');
});

test("the node menu can hold that node's events", FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('election', 'raft', 5)).fragment);
  await conclave.node('n2').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Hold events', exact: true }).click();
  await expect(page.getByText('On hold at n2')).toBeVisible();
  await expect(page.getByRole('heading', { name: 'What happens next?' })).toBeVisible();
  await expect.poll(() => conclave.getUserCommands()).toMatchObject([{ do: 'hold', nodes: 'n2' }]);
});

test(
  "the link menu opens near the pointer and does not cover the link's nodes",
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open(await createShareLink({ v: 2, algorithm: 'raft', nodes: 5, seed: '3' }));
    await conclave.pause();
    const problems: string[] = [];
    for (const [a, b] of [
      ['n1', 'n2'],
      ['n2', 'n5'],
      ['n3', 'n4'],
    ] as const) {
      const [from, to] = [await conclave.getNodeCenter(a), await conclave.getNodeCenter(b)];
      const at = { x: from.x + (to.x - from.x) * 0.4, y: from.y + (to.y - from.y) * 0.4 };
      const parts = [...(await getNodeBoxes(conclave, a)), ...(await getNodeBoxes(conclave, b))];
      await page.mouse.click(at.x, at.y);
      const menu = page.getByRole('menu', { name: `Link ${a} – ${b}`, exact: true });
      await expect(menu).toBeVisible();
      const box = await getBox(menu.locator('xpath=..'));
      problems.push(...findPlacementProblems(`menu of ${a} ${b}`, box, parts, page, false));
      const distance = getGap(box, { ...at, width: 0, height: 0 });
      if (distance > 64) problems.push(`menu of ${a} ${b} is ${distance} px from the pointer`);
      await page.keyboard.press('Escape');
      await expect(menu).toHaveCount(0);
    }
    expect(problems).toEqual([]);
  },
);

test(
  'the message card stays in place and does not cover the sender or receiver',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('election', 'raft', 5)).fragment);
    const problems: string[] = [];
    for (let turn = 0; turn < 3; turn += 1) {
      await page.keyboard.press('e');
      const card = page.getByRole('region', { name: /^Message n\d>n\d/ });
      await expect(card).toBeVisible();
      const name = (await card.getAttribute('aria-label')) ?? '';
      const [, from = '', to = ''] = /(n\d)>(n\d)/.exec(name) ?? [];
      const parts = [
        ...(await getNodeBoxes(conclave, from)),
        ...(await getNodeBoxes(conclave, to)),
      ];
      const box = await getBox(card);
      problems.push(...findPlacementProblems(name, box, parts, page, false));
      await page.mouse.move(5, 5);
      expect(await getBox(card)).toEqual(box);
    }
    expect(problems).toEqual([]);
  },
);

test('the toolbar and the menu of a node are navigated by keyboard', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const expectFocusAfter = async (key: string, role: 'button' | 'menuitem', name: string) => {
    await page.keyboard.press(key);
    await expect(
      page.getByRole(role, { name, exact: true }).and(page.locator(':focus')),
    ).toBeVisible();
  };
  await conclave.node('n2').focus();
  await expectFocusAfter('Enter', 'button', 'Crash');
  const isColumn = (await conclave.toolbar('n2').getAttribute('aria-orientation')) === 'vertical';
  await expectFocusAfter(isColumn ? 'ArrowDown' : 'ArrowRight', 'button', 'Pause');
  await expectFocusAfter('End', 'button', 'More');
  await expectFocusAfter('Enter', 'menuitem', 'Crash');
  await expect(page.locator('.tooltip')).toHaveText('Crash (C)');
  await expectFocusAfter('ArrowRight', 'menuitem', 'Pause');
  await expectFocusAfter('l', 'menuitem', 'Link to');
  await expectFocusAfter('ArrowRight', 'menuitem', 'n1');
  await expectFocusAfter('ArrowLeft', 'menuitem', 'Crash');
  // One Escape closes both the tooltip and the menu.
  await page.keyboard.press('Escape');
  await expect(page.getByRole('menu')).toHaveCount(0);
  await expect(page.locator('.tooltip')).toHaveCount(0);
  await expect(conclave.node('n2')).toBeFocused();
  expect(conclave.getCommands()).toEqual([]);
});
