/** A page that needs a file of a build that the host has replaced, or cannot read a link, loads the new build, and keeps the user's work. */
import type { Page } from 'playwright/test';
import {
  deployNewVersion,
  getSiteUrl,
  NEW_SCENARIO,
  visit,
  waitForNewWorker,
} from '../support/deployments';
import { expect, FULL } from '../support/playwrightFixtures';
import { ProgramEditorPage } from '../support/programEditorPageObject';
import { test } from '../support/testServers';

test.use({
  isolatedContext: true,
  runsIdleCallbacks: true,
  tolerated: [
    /^request left: http:\/\/(site\.localhost|127\.0\.0\.1)|404|503|MIME type|dynamically imported|preload CSS/,
  ],
});
test.beforeEach(() => test.slow());

const expectNewVersion = (page: Page): Promise<void> =>
  expect(page.locator('script[type=module]')).toHaveAttribute('src', /-new\.js$/);

test(
  'a cached page updates when it needs the editor, and keeps the run',
  FULL,
  async ({ page, site }) => {
    const conclave = await visit(page, site);
    await page.keyboard.press('n');
    const leader = await conclave.leader();
    await page.keyboard.press('c');
    await conclave.expectCrashed(leader);
    deployNewVersion(site);
    await page.goto(`${getSiteUrl(site)}#assignment=bully`);
    await expectNewVersion(page);
    await expect(new ProgramEditorPage(page).assignmentMenu).toContainText('Bully');
    await conclave.goToPage('Simulate');
    await conclave.expectCrashed(leader);
  },
);

test(
  'an open page updates if the host answers old files with a page, and then works offline',
  FULL,
  async ({ page, site }) => {
    await visit(page, site);
    deployNewVersion(site);
    site.override(/^\/assets\/(?!.*-new\.)/, 200);
    await page.goto(`${getSiteUrl(site)}#code`);
    await expectNewVersion(page);
    await expect(new ProgramEditorPage(page).code).toBeVisible();
    await waitForNewWorker(page);
    site.override(/^/, 503);
    await page.reload();
    await expectNewVersion(page);
    await expect(new ProgramEditorPage(page).code).toBeVisible();
  },
);

test(
  'an open page updates for a link that it cannot read, and the editor stays available offline',
  FULL,
  async ({ page, site }) => {
    const conclave = await visit(page, site);
    const editor = new ProgramEditorPage(page);
    await editor.open('JavaScript');
    await editor.replaceCode('// My notes');
    deployNewVersion(site);
    await page.goto(`${getSiteUrl(site)}#scenario=${NEW_SCENARIO}`);
    await expectNewVersion(page);
    await expect(conclave.nodes.first()).toBeVisible();
    await waitForNewWorker(page);
    site.override(/^/, 503);
    await page.goto('about:blank');
    await page.goto(`${getSiteUrl(site)}#code`);
    await expectNewVersion(page);
    await expect(editor.code).toHaveText('// My notes');
    // No tab needs the old version any longer.
    await expect
      .poll(() => page.evaluate(() => caches.keys()))
      .toEqual([expect.stringMatching(/ new$/)]);
  },
);

test(
  'a page updates when its worker misses a file, and keeps the draft',
  FULL,
  async ({ page, site }) => {
    const editor = new ProgramEditorPage(page);
    await editor.preferJavaScript();
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(`http://127.0.0.1:${site.port}/#assignment=bully`);
    await expect(editor.panel).toContainText('The cluster is running this code.');
    await editor.replaceCode('// My notes');
    deployNewVersion(site);
    await editor.runTests.click();
    await expectNewVersion(page);
    await expect(editor.code).toHaveText('// My notes');
  },
);
