/** The page adapts to a Mac's keyboard, and to the short-lived storage of another site's frame. */
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ConclavePage } from '../support/conclavePageObject';
import { expect, FULL } from '../support/playwrightFixtures';
import { ProgramEditorPage } from '../support/programEditorPageObject';
import { SHORTCUT_TABS } from '../support/shortcutsPageObject';
import { test } from '../support/testServers';

test.use({
  isolatedContext: true,
  reducedMotion: 'reduce',
  tolerated: [/^request left: http:\/\/127\.0\.0\.1/],
});

const HOMEWORK = {
  v: 1,
  title: 'Week 2',
  mode: 'homework',
  scenes: [
    {
      title: 'Messages',
      scenario: 'bully/tanenbaum',
      ask: { text: 'How many messages?', answer: { type: 'number', of: 'messages' } },
    },
  ],
};

test('a Mac is shown the keys that work on it', FULL, async ({ page }) => {
  await page.addInitScript(() =>
    Object.defineProperty(navigator, 'platform', { value: 'MacIntel' }),
  );
  const conclave = new ConclavePage(page);
  await conclave.open();
  await page.keyboard.press('Shift+?');
  for (const [name, [heading]] of Object.entries(SHORTCUT_TABS)) {
    await conclave.dialog.getByRole('tab', { name }).click();
    await expect(conclave.dialog.getByRole('heading', { name: heading })).toBeVisible();
    await expect(conclave.dialog).not.toContainText(/Ctrl|Alt-/);
    if (name === 'General') await expect(conclave.dialog).toContainText('⌘ K');
  }
  await page.keyboard.press('Escape');
  await expect(conclave.dialog).toBeHidden();
  await page.keyboard.press('Meta+k');
  await expect(conclave.dialog.getByRole('combobox')).toBeFocused();
  await page.keyboard.press('Escape');
  const editor = new ProgramEditorPage(page);
  await editor.open();
  for (const name of ['API', 'Tutorial'] as const) {
    await editor.openTab(name);
    await expect(page.getByRole('tabpanel', { name })).toContainText('⌘+Enter');
    await expect(editor.panel).not.toContainText('Ctrl');
  }
});

test(
  "homework and labs in another site's frame offer their own tab",
  FULL,
  async ({ page, context, site, otherSite }) => {
    test.slow();
    writeFileSync(join(site.folder, 'week2.json'), JSON.stringify(HOMEWORK));
    // `_headers` forbids framing only for the page's usual name.
    copyFileSync(join(site.folder, 'index.html'), join(site.folder, 'framed.html'));
    const frame = page.frameLocator('iframe');
    for (const [activity, promise] of [
      ['?lesson=week2.json', 'Your work stays in this browser'],
      ['#assignment=bully', 'Saved in this browser'],
    ] as const) {
      const url = `http://127.0.0.1:${site.port}/framed.html${activity}`;
      otherSite.html = `<iframe src="${url}" width="100%" height="720"></iframe>`;
      await page.goto(otherSite.url);
      const [tab] = await Promise.all([
        context.waitForEvent('page'),
        frame.getByRole('link', { name: 'Open in a new tab' }).press('Enter'),
      ]);
      await expect(tab.getByText(promise)).toBeVisible();
      await expect(tab).toHaveURL(url);
      await expect(tab.getByText('Open in a new tab')).toBeHidden();
      await tab.close();
      await expect(frame.getByText(promise)).toBeHidden();
    }
    await expect(frame.getByText('Saved temporarily')).toBeVisible();
  },
);
