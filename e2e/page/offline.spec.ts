/**
 * Tests that the page works offline after one visit, that a page load gets an update while an open
 * page waits for the user, and that a page never mixes files from two versions.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright/test';
import { expectNoAxeViolations } from '../support/axeChecks';
import { ConclavePage } from '../support/conclavePageObject';
import { chooseAlgorithm } from '../support/algorithmPicker';
import { LessonPage } from '../support/lessonPageObject';
import { ProgramEditorPage } from '../support/programEditorPageObject';
import { getNoticeButton } from '../support/firstScreenPageObject';
import {
  deployNewVersion,
  getSiteUrl,
  NEW_SCENARIO,
  visit,
  waitForNewWorker,
} from '../support/deployments';
import { test } from '../support/testServers';
import { expect, FULL, PAUSED } from '../support/playwrightFixtures';

/** These tests use their own origin, and update checks fail once its server has stopped. */
const TOLERATED = [
  /^request left: http:\/\/site\.localhost|^console: .*(ERR_CONNECTION_REFUSED|ERR_FAILED|404|410|503)/,
];

// Each test needs its own browser context, because service worker caches belong to the context.
test.use({ ...PAUSED, isolatedContext: true, tolerated: TOLERATED, runsIdleCallbacks: true });

test.beforeEach(() => test.slow());

/** Fetches a hosted lesson in the same way as the page does. */
const fetchCourse = (page: Page): Promise<string> =>
  page.evaluate(async () => (await fetch('course.json', { mode: 'same-origin' })).text());

/** Sends what a page of version 0.3 or 0.4 sends to the service worker, and returns the reply. */
const askAsOldPage = (page: Page, request: string): Promise<unknown> =>
  page.evaluate(
    (message) =>
      new Promise((resolve) => {
        const { serviceWorker } = navigator;
        serviceWorker.addEventListener('message', ({ data }) => resolve(data));
        serviceWorker.controller?.postMessage(message);
      }),
    request,
  );

test(
  'a new link gets the update, an open page waits, and both versions keep working offline',
  FULL,
  async ({ page, context, site }) => {
    writeFileSync(join(site.folder, 'course.json'), '"a lesson"');
    const isNew = async (one: Page): Promise<boolean> =>
      (await one.locator('script[type=module]').getAttribute('src'))?.endsWith('-new.js') === true;
    const old = await visit(page, site);
    expect(await fetchCourse(page)).toBe('"a lesson"');
    // This is where versions 0.3 and 0.4 recorded which version to serve.
    const choice = `conclave ${getSiteUrl(site)} choice`;
    await page.evaluate(async (name) => void (await caches.open(name)), choice);
    // The offer must outlast the caching, however long that takes.
    await page.evaluate(() => {
      const start = window.setTimeout;
      (window as Window).setTimeout = (run, ms = 0, ...rest) =>
        ms < 10_000 ? start(run, ms, ...rest) : 0;
    });
    deployNewVersion(site);

    const second = await context.newPage();
    const conclave = new ConclavePage(second);
    await second.goto(`${getSiteUrl(site)}#scenario=${NEW_SCENARIO}`);
    await expect(conclave.nodes.first()).toBeVisible();
    expect(await isNew(second)).toBe(true);
    await expect(old.notices).toContainText('A new version of Conclave is available');
    await waitForNewWorker(second);
    expect(await second.evaluate(() => caches.keys())).not.toContain(choice);
    expect(await askAsOldPage(page, 'isThereNewer')).toBe('newer');
    expect(await askAsOldPage(page, 'take')).toBe('taken');
    await site.close();

    // The first browser tab has not accepted the update, so it must still be able to load the old
    // version's chunks.
    expect(await isNew(page)).toBe(false);
    await chooseAlgorithm(page, 'Chubby lock service');
    await expect(old.node('c1')).toBeVisible();
    await page.keyboard.press('2');
    await page.keyboard.press('c');
    await expect.poll(() => old.getUserCommands().length).toBe(1);
    await getNoticeButton(old, 'Update now').click();
    await expect.poll(() => isNew(page)).toBe(true);
    await expect(old.node('c1')).toBeVisible();
    expect(old.getUserCommands()).toHaveLength(1);
    await page.close();

    await second.goto('about:blank');
    await second.goto(getSiteUrl(site));
    await conclave.leader();
    expect(await fetchCourse(second)).toBe('"a lesson"');
    await chooseAlgorithm(second, 'Chubby lock service');
    await expect(conclave.node('c1')).toBeVisible();
    const lesson = new LessonPage(conclave);
    await lesson.startCourse();
    await expect(lesson.panel).toContainText('leader');

    // A later version that is fully cached is served even before its service worker takes over.
    await second.evaluate(
      async (name) => (await caches.open(name)).put('index.html', new Response('Later version')),
      `conclave ${getSiteUrl(site)} later`,
    );
    await second.reload();
    await expect(second.locator('body')).toHaveText('Later version');
  },
);

const countCaches = (page: Page): Promise<number> =>
  page.evaluate(async () => (await caches.keys()).length);

const ALL_BUT_NEW_HOME = /^(?!\/moved\.html)/;

// `registerServiceWorker.test.ts` has the other answers that a host may give.
for (const status of [301, 404]) {
  test(
    `the offline copy is deleted when the host returns ${status} for every path`,
    FULL,
    async ({ page, site }) => {
      const conclave = await visit(page, site);
      const isRedirect = status >= 300 && status < 400;
      writeFileSync(join(site.folder, 'moved.html'), 'New home');
      site.override(ALL_BUT_NEW_HOME, status, isRedirect ? '/moved.html' : undefined);
      await page.reload();
      await expect(conclave.notices).toContainText('This is an offline copy');
      expect(await countCaches(page)).toBe(0);
      await getNoticeButton(conclave, 'Reload').click();
      await expect(page.locator('body')).toHaveText(isRedirect ? 'New home' : `Status ${status}`);
    },
  );
}

test(
  'a hosted lesson survives outages after one visit, until the host removes it',
  FULL,
  async ({ page, site }) => {
    const writeLesson = (name: string, say: string): void => {
      const scenario = { v: 2, algorithm: 'raft', nodes: 3, untilMs: 500 };
      const lesson = { v: 1, title: 'Week 1', scenes: [{ title: 'Election', scenario, say }] };
      writeFileSync(join(site.folder, name), JSON.stringify(lesson));
    };
    const expectText = async (name: string, text: string): Promise<void> => {
      await page.goto('about:blank');
      await page.goto(`${getSiteUrl(site)}?lesson=${name}`);
      await expect(page.locator('body')).toContainText(text);
    };
    writeLesson('week1.json', 'First edition');
    writeLesson('week2.json', 'Withdrawn later');
    await visit(page, site, '?lesson=week1.json');

    site.override(/^/, 503);
    const probed = page.waitForResponse(
      (response) => response.request().method() === 'HEAD' && response.url() === getSiteUrl(site),
    );
    await expectText('week1.json', 'First edition');
    await probed;
    await expectText('week2.json', 'the server returned HTTP 503');
    site.override(/^\/week1/, 302, '/embed.html');
    await expectText('week1.json', 'First edition');

    await expectText('week2.json', 'Withdrawn later');
    site.override(/^\/week2/, 410);
    await expectText('week2.json', 'No lesson was found at week2.json.');
    writeLesson('week1.json', 'Second edition');
    await expectText('week1.json', 'Second edition');

    await site.close();
    await expectText('week1.json', 'Second edition');
    await expectText('week2.json', 'could not be loaded');
  },
);

async function checkManual(conclave: ConclavePage): Promise<void> {
  const { dialog, page } = conclave;
  const follow = (name: string) => dialog.getByRole('link', { name, exact: true }).click();
  const heading = (name: string) => dialog.getByRole('heading', { name, exact: true });
  await conclave.chooseFromMenu('Manual');
  await follow('Solve an exercise');
  await expect(dialog.getByRole('img', { name: /Bully/ })).toHaveJSProperty('naturalWidth', 1280);
  await follow('conventions');
  await expect(heading('Conventions')).toBeFocused();
  await expect(heading('Conventions')).toBeInViewport();
  await expectNoAxeViolations(page, 'manual');
  await heading('Twists').scrollIntoViewIfNeeded();
  await expect(heading('Conventions')).not.toBeInViewport();
  await page.keyboard.press('Escape');
  await conclave.chooseFromMenu('Manual');
  await expect(heading('Twists')).toBeInViewport();
  await conclave.button('Back').click();
  await expect(heading('Solve an exercise')).toBeVisible();
}

const findCached = (page: Page): Promise<string> =>
  page.evaluate(async () => {
    const stores = await Promise.all((await caches.keys()).map((name) => caches.open(name)));
    return (await Promise.all(stores.map((store) => store.keys())))
      .flat()
      .map(({ url }) => url)
      .join();
  });

test(
  'the manual works offline, and so does Python after its first use',
  FULL,
  async ({ page, site }) => {
    const conclave = await visit(page, site);
    expect(await findCached(page)).not.toMatch(/pythonInterpreter|\.bin/);
    const editor = new ProgramEditorPage(page);
    const electLeader = async (id: number): Promise<void> => {
      await editor.run(
        `from conclave import Node\nclass A(Node):\n  def on_start(self, saved): self.leader = ${id}`,
      );
      await expect(editor.panel).toContainText('The cluster is running this code.');
      await conclave.play();
      await conclave.expectLeader(`n${id}`);
    };
    await editor.open('Python');
    await electLeader(1);
    await site.close();
    await page.reload();
    await electLeader(2);
    await conclave.goToPage('Simulate');
    await test.step('the manual reopens at the same place', () => checkManual(conclave));
  },
);

test(
  'a first visit that starts at a lab keeps Python for offline use',
  FULL,
  async ({ page, context, site }) => {
    const editor = new ProgramEditorPage(page);
    await page.goto(`${getSiteUrl(site)}#assignment=ring`);
    await expect(editor.panel).toContainText('The cluster is running this code.');
    await expect.poll(() => findCached(page)).toMatch(/^(?=.*\.bin)(?=.*CodePage)/);
    await site.close();
    await (await context.newCDPSession(page)).send('Network.clearBrowserCache');
    await page.reload();
    await editor.runTests.click();
    await expect(editor.testSummary).toHaveText(/^\d of 7 tests passed$/);
  },
);

test.describe(() => {
  test.use({
    tolerated: [
      new RegExp(`${TOLERATED[0]!.source}|Unable to preload|Failed to fetch dynamically`),
    ],
  });

  test(
    'Code and a language say that their first use needs a connection',
    FULL,
    async ({ page, context, site }) => {
      const conclave = await visit(page, site);
      const editor = new ProgramEditorPage(page);
      const message = 'It needs a connection once.';
      await editor.preferJavaScript();
      await context.setOffline(true);
      await conclave.goToPage('Code');
      await expect(page.getByRole('alert')).toContainText(message);

      await context.setOffline(false);
      await conclave.button('Try again').click();
      await expect(editor.code).toBeVisible();
      await site.close();
      await editor.chooseLanguage('Python');
      await editor.code.press('ControlOrMeta+Enter');
      await expect(editor.error).toContainText(message);
    },
  );
});
