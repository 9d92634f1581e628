/**
 * Tests glossary terms in captions, which open on hover, focus, key press, click or tap and close
 * on Escape, and the full glossary dialog.
 */
import type { Locator, Page } from 'playwright/test';
import { expectNoAxeViolations } from '../support/axeChecks';
import { Caption } from '../support/captionPageObject';
import { CommandPalettePage } from '../support/commandPalettePageObject';
import type { ConclavePage } from '../support/conclavePageObject';
import { getBox, getRight } from '../support/geometry';
import { Glossary } from '../support/glossaryPageObject';
import { findStaleLeaderMoment, openRun } from '../support/openRun';
import { StepCard } from '../support/panelPageObjects';
import { expect, FULL, test } from '../support/playwrightFixtures';

/** Opens a run whose caption contains the word "term". */
async function openCaptionWithTerm(
  page: Page,
): Promise<{ conclave: ConclavePage; glossary: Glossary; term: Locator; definition: Locator }> {
  const conclave = await openRun(page, (await findStaleLeaderMoment()).fragment);
  const glossary = new Glossary(page);
  const term = glossary.term(new Caption(conclave).text, 'term');
  await expect(term).toBeVisible();
  return { conclave, glossary, term, definition: glossary.definition('term') };
}

test('opens a definition and the searchable glossary by keyboard', FULL, async ({ page }) => {
  const { conclave, glossary, term, definition } = await openCaptionWithTerm(page);

  await test.step('focus shows the definition, Enter moves into it and Escape returns', async () => {
    await term.press('Shift+Tab');
    await page.keyboard.press('Tab');
    await expect(term).toBeFocused();
    await expect(definition).toBeVisible();
    await page.keyboard.press('Enter');
    await expect(definition).toBeFocused();
    await expect(term).toHaveAttribute('aria-expanded', 'true');
    await page.keyboard.press('Escape');
    await expect(definition).toHaveCount(0);
    await expect(term).toBeFocused();
  });

  await test.step('Space opens the definition without playing, and it leads to the glossary', async () => {
    await page.keyboard.press(' ');
    await expect(definition).toBeFocused();
    await conclave.expectPlaying(false);
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await expect(glossary.dialog).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(glossary.dialog).toHaveCount(0);
  });

  await test.step('Shift+G opens the glossary, and the command palette offers it', async () => {
    await page.keyboard.press('Shift+G');
    await expect(glossary.dialog).toBeVisible();
    expect(await glossary.entries.count()).toBeGreaterThan(40);
    await glossary.search.fill('quorum');
    await expect(glossary.entries.first()).toHaveText('quorum');
    await glossary.search.fill('xyzzy');
    await expect(glossary.dialog).toContainText('No matching terms.');
    await page.keyboard.press('Escape');
    await expect(glossary.dialog).toHaveCount(0);
    const palette = new CommandPalettePage(conclave);
    await palette.open();
    await palette.field.fill('glossary');
    await expect(palette.options.first()).toContainText('Glossary');
  });
});

test.describe('with a mouse', () => {
  test.use({ isolatedContext: true });

  test('hovering opens a definition briefly, and a click keeps it open', FULL, async ({ page }) => {
    await page.clock.install();
    const { conclave, glossary, term, definition } = await openCaptionWithTerm(page);

    await test.step('hover', async () => {
      await term.hover();
      await expect(definition).toContainText('A numbered period');
      await expect(definition).toContainText('Source: Raft, section 5.1');
      await definition.hover();
      await page.clock.runFor(500);
      await expect(definition, 'it can be read with the pointer on it').toBeVisible();
      await page.mouse.move(5, 300);
      await expect(definition).toHaveCount(0);
    });

    await test.step('terms are also linked in the details panel', async () => {
      const steps = await new StepCard(conclave).open();
      await steps.allRules.click();
      await glossary.term(steps.body, 'leader').first().click();
      await expect(glossary.definition('leader')).toBeVisible();
      await page.keyboard.press('Escape');
    });

    await test.step('a clicked definition stays open while the caption changes', async () => {
      await term.click();
      await expect(definition).toBeVisible();
      const captions = new Set<string | null>();
      for (let step = 0; step < 60; step++) {
        captions.add(await new Caption(conclave).text.textContent());
        await page.keyboard.press(',');
      }
      expect(captions.size).toBeGreaterThan(30);
      await expect(definition).toBeVisible();
      const hasFocus = await page.evaluate(() => document.activeElement !== document.body);
      expect(hasFocus, 'the focus survives the removal of the term').toBe(true);
      await page.keyboard.press('Escape');
      await expect(definition).toHaveCount(0);
    });
  });
});

test('an open definition and the glossary have no axe violations', FULL, async ({ page }) => {
  const { glossary, term, definition } = await openCaptionWithTerm(page);
  await term.click();
  await expect(definition).toBeVisible();
  await expectNoAxeViolations(page, 'a definition');
  await glossary.allTerms.click();
  await expect(glossary.dialog).toBeVisible();
  await expectNoAxeViolations(page, 'the glossary');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test(
    'a tap opens a definition within the screen, and a tap outside closes it',
    FULL,
    async ({ page }) => {
      const { term, definition } = await openCaptionWithTerm(page);
      await term.tap();
      await expect(definition).toBeVisible();
      const box = await getBox(definition);
      expect(box.x).toBeGreaterThanOrEqual(0);
      expect(getRight(box)).toBeLessThanOrEqual(390);
      await page.touchscreen.tap(195, 60);
      await expect(definition).toHaveCount(0);
    },
  );
});

test('opens a definition in a browser without the Popover API', FULL, async ({ page }) => {
  await page.addInitScript(() => {
    for (const name of ['popover', 'showPopover', 'hidePopover', 'togglePopover']) {
      Reflect.deleteProperty(HTMLElement.prototype, name);
    }
  });
  const { glossary, term, definition } = await openCaptionWithTerm(page);
  await term.click();
  await expect(definition).toContainText('A numbered period');
  await expect(definition).toBeInViewport({ ratio: 1 });
  await glossary.closeCard.click();
  await expect(definition).toHaveCount(0);
});
