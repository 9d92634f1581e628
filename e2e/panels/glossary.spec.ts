/**
 * Tests glossary terms in captions, which open on hover, focus, key press, click or tap and close
 * on Escape, and the full glossary dialog.
 */
import AxeBuilder from '@axe-core/playwright';
import type { Locator, Page } from 'playwright/test';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { getSelfDeclaredLeaders, findFirstMatchingMoment } from '../support/runMomentShareLinks';

/** Opens a run with two leaders, whose caption contains glossary terms. */
async function openPartitionedRun(
  page: Page,
): Promise<{ conclave: ConclavePage; term: Locator; entry: Locator }> {
  let after = 0;
  const { fragment } = await findFirstMatchingMoment(
    {
      v: 2,
      algorithm: 'raft',
      nodes: 5,
      seed: '2',
      commands: [{ atMs: 1000, do: 'partition', groups: [['leader'], ['rest']] }],
    },
    ({ world }) => getSelfDeclaredLeaders(world).length === 2 && ++after > 12,
  );
  const conclave = new ConclavePage(page);
  await conclave.open(fragment);
  const term = page.locator('[data-caption]').getByRole('button', { name: 'term', exact: true });
  await expect(term).toBeVisible();
  return { conclave, term, entry: page.getByRole('dialog', { name: 'term', exact: true }) };
}

test('hovering over a term opens its definition, and leaving closes it', FULL, async ({ page }) => {
  const { term, entry } = await openPartitionedRun(page);
  await expect(term).toHaveCount(1);
  await term.hover();
  await expect(entry).toContainText('A numbered period');
  await expect(entry).toContainText('Source: Raft, section 5.1');
  await entry.hover();
  await page.waitForTimeout(500);
  await expect(entry, 'it can be read with the pointer on it').toBeVisible();
  await page.mouse.move(5, 300);
  await expect(entry).toHaveCount(0);
});

test(
  'focus shows the definition, Enter moves into it and Escape returns',
  FULL,
  async ({ page }) => {
    const { conclave, term, entry } = await openPartitionedRun(page);
    await term.focus();
    await page.keyboard.press('Shift+Tab');
    await page.keyboard.press('Tab');
    await expect(term).toBeFocused();
    await expect(entry).toBeVisible();
    await page.keyboard.press('Enter');
    await expect(entry).toBeFocused();
    await expect(term).toHaveAttribute('aria-expanded', 'true');
    await page.keyboard.press('Escape');
    await expect(entry).toHaveCount(0);
    await expect(term).toBeFocused();
    await page.keyboard.press(' ');
    await expect(entry).toBeFocused();
    await conclave.expectPlaying(false);
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('dialog', { name: 'Glossary' })).toBeVisible();
  },
);

test('a clicked definition stays open while the caption changes', FULL, async ({ page }) => {
  const { term, entry } = await openPartitionedRun(page);
  await term.click();
  await expect(entry).toBeVisible();
  const texts = new Set<string>();
  for (let step = 0; step < 60; step++) {
    texts.add((await page.locator('[data-caption]').textContent()) ?? '');
    await page.keyboard.press(',');
  }
  expect(texts.size).toBeGreaterThan(30);
  await expect(entry).toBeVisible();
  const inside = await page.evaluate(() => document.activeElement !== document.body);
  expect(inside, 'the focus is not lost with the word it stood on').toBe(true);
  await page.keyboard.press('Escape');
  await expect(entry).toHaveCount(0);
});

test('terms are also linked in the details panel', FULL, async ({ page }) => {
  const { conclave } = await openPartitionedRun(page);
  await conclave.openPanel('Why');
  const panel = page.getByRole('tabpanel', { name: 'Why' });
  await panel.getByRole('button', { name: 'leader', exact: true }).first().click();
  await expect(page.getByRole('dialog', { name: 'leader', exact: true })).toBeVisible();
});

test('Shift+G opens the searchable glossary', async ({ page }) => {
  const { conclave } = await openPartitionedRun(page);
  await page.keyboard.press('Shift+G');
  const list = page.getByRole('dialog', { name: 'Glossary' });
  await expect(list).toBeVisible();
  expect(await list.getByRole('term').count()).toBeGreaterThan(40);
  await list.getByRole('searchbox', { name: 'Search terms' }).fill('quorum');
  await expect(list.getByRole('term').first()).toHaveText('quorum');
  await list.getByRole('searchbox').fill('xyzzy');
  await expect(list).toContainText('No matching terms.');
  await page.keyboard.press('Escape');
  await expect(list).toHaveCount(0);
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: 'Command' }).fill('glossary');
  await expect(conclave.dialog.getByRole('option').first()).toContainText('Glossary');
});

for (const theme of ['light', 'dark'] as const) {
  test(
    `an open definition and the glossary have no axe violations, ${theme}`,
    FULL,
    async ({ page }) => {
      test.slow();
      await page.emulateMedia({ colorScheme: theme });
      const { term } = await openPartitionedRun(page);
      const tags = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
      const getAxeViolations = async (): Promise<readonly string[]> => {
        const { violations } = await new AxeBuilder({ page }).withTags(tags).analyze();
        return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`));
      };
      await term.click();
      expect(await getAxeViolations()).toEqual([]);
      await page.getByRole('button', { name: 'All terms' }).click();
      await expect(page.getByRole('dialog', { name: 'Glossary' })).toBeVisible();
      expect(await getAxeViolations()).toEqual([]);
    },
  );
}

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test(
    'a tap opens a definition within the screen, and a tap outside closes it',
    FULL,
    async ({ page }) => {
      const { term, entry } = await openPartitionedRun(page);
      await term.tap();
      await expect(entry).toBeVisible();
      const box = await entry.boundingBox();
      expect(box?.x ?? -1).toBeGreaterThanOrEqual(0);
      expect((box?.x ?? 0) + (box?.width ?? 999)).toBeLessThanOrEqual(390);
      await page.touchscreen.tap(195, 60);
      await expect(entry).toHaveCount(0);
    },
  );
});

test('opens an entry in a browser without the Popover API', async ({ page }) => {
  await page.addInitScript(() => {
    for (const name of ['popover', 'showPopover', 'hidePopover', 'togglePopover']) {
      Reflect.deleteProperty(HTMLElement.prototype, name);
    }
  });
  const { term, entry } = await openPartitionedRun(page);
  await term.click();
  await expect(entry).toContainText('A numbered period');
  await expect(entry).toBeInViewport({ ratio: 1 });
  await entry.getByRole('button', { name: 'Close' }).click();
  await expect(entry).toHaveCount(0);
});
