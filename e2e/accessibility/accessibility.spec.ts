/** Tests the screen reader description of the run, 200% text size, forced colors and the themes. */
import type { Locator, Page } from 'playwright/test';
import { Caption } from '../support/captionPageObject';
import { ClusterAppearance, getFontSize } from '../support/clusterAppearance';
import { ClusterView } from '../support/clusterViewPageObject';
import { ConclavePage } from '../support/conclavePageObject';
import { dropFile } from '../support/dropFile';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { FirstScreen } from '../support/firstScreenPageObject';
import { getPageOverflow, waitForPaint } from '../support/geometry';
import { findPageLayoutProblems, PHONE_MIN_SIZES } from '../support/layoutChecks';
import { openRaftRun, openRun } from '../support/openRun';
import { openMoment } from '../support/openRunInPlace';
import { OverviewPanel } from '../support/panelPageObjects';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { enableLargeText, expectTheme, setSystemTheme, SMALL_PHONE } from '../support/screens';
import {
  findImages,
  findLiveRegions,
  TextAlternativePage,
} from '../support/textAlternativePageObject';

test(
  'the text alternative describes the run, and only the caption and notifications are announced',
  FULL,
  async ({ page }) => {
    const conclave = await openRaftRun(page, 'rest');
    const description = new TextAlternativePage(page);
    const { region } = description;
    await expect(region).toContainText(
      /At [\d,.]+ ms, after event \d+\. The run is paused\. Leader: n\d\./,
    );
    await expect(description.links).toHaveText('All links are up.');
    await expect(description.nodes).toHaveCount(5);
    await expect(description.nodeStates).toContainText('is the leader');

    await test.step('live regions', async () => {
      // The Overview loads after the first frames.
      await expect(new OverviewPanel(conclave).section(/^Since/).first()).toBeVisible();
      const names = await findLiveRegions(page).evaluateAll((all) =>
        all.map((one) => one.ariaLabel),
      );
      expect(names.toSorted()).toEqual(['Caption', 'Notifications']);
      await expect(findImages(page)).toHaveCount(0);
    });

    await test.step('a leader crash and the new election', async () => {
      const old = await description.readLeader();
      await page.keyboard.press('c');
      await expect(region).toContainText('No working leader.');
      await expect(description.nodeStates).toContainText(`${old}: crashed`);
      const messages: string[] = [];
      for (
        let presses = 0;
        presses < 60 && (await description.readLeader()) === null;
        presses += 1
      ) {
        const event = await description.readEvent();
        await page.keyboard.press('ArrowRight');
        await expect.poll(() => description.readEvent()).toBeGreaterThan(event);
        messages.push(...(await description.messages.allTextContents()));
      }
      const next = await description.readLeader();
      expect([null, old]).not.toContain(next);
      await expect(region).toContainText(new RegExp(`${next}: \\w+, term \\d+, is the leader`));
      const requests = messages.filter((line) => /^RequestVote.* from n\d to n\d$/.test(line));
      expect(new Set(requests).size, 'requests and votes in flight').toBeGreaterThan(3);
    });

    await test.step('a partition and a hold', async () => {
      await openMoment(conclave, await findMomentInClusterState('two-leaders', 'raft', 5));
      await expect(description.links).toContainText('Partitioned into 2 groups');
      await expect(findLiveRegions(region)).toHaveCount(0);
      await expect(description.nodes).toHaveText([...(await conclave.getNodeLabels())]);
      await page.keyboard.press('w');
      await expect(region).toContainText('Events are on hold.');
    });
  },
);

for (const [how, prepare] of [
  ['text at 200%', enableLargeText],
  ['a zoom of 200%', (page: Page) => page.setViewportSize({ width: 640, height: 400 })],
  ['a width of 320 px', (page: Page) => page.setViewportSize(SMALL_PHONE)],
] as const) {
  test(
    `with ${how}, nothing is clipped or covered, and the leader can be crashed and replaced`,
    FULL,
    async ({ page }) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await prepare(page);
      const conclave = new ConclavePage(page);
      const screen = new FirstScreen(conclave);
      for (const state of ['two-leaders', 'rest'] as const) {
        await openMoment(conclave, await findMomentInClusterState(state, 'raft', 5));
        const { faults } = await findPageLayoutProblems(page, { ...PHONE_MIN_SIZES, caption: 15 });
        expect.soft(faults, state).toEqual([]);
      }
      const old = await conclave.leader();
      await new ClusterView(conclave).act(old, 'Crash');
      await conclave.expectCrashed(old);
      await screen.skipToNextLeader();
      expect(await conclave.leader()).not.toBe(old);
      await screen.openTab('Steps');
      await expect(screen.tabContent).toBeInViewport();
      await conclave.closePanel();
      expect((await getPageOverflow(page)).x, 'horizontal scrolling').toBe(0);
    },
  );
}

test('200% text size also enlarges the text in the cluster view', FULL, async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1200 });
  const conclave = await openRaftRun(page, 'rest');
  const texts = [
    new ClusterView(conclave).label('n1').getByText(/^term/),
    new Caption(conclave).text,
    new FirstScreen(conclave).play,
    conclave.logo,
  ];
  const before = await Promise.all(texts.map(getFontSize));
  await enableLargeText(page);
  await conclave.reopenFromUrl();
  for (const [index, text] of texts.entries())
    await expect.poll(() => getFontSize(text), String(text)).toBeGreaterThan(1.6 * before[index]!);
});

test('selection, focus and marks are distinguishable in forced colors', FULL, async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  const conclave = await openRaftRun(page, 'rest');
  const { play, partition } = new FirstScreen(conclave);
  const appearance = new ClusterAppearance(conclave);
  const getColors = (button: Locator) =>
    button.evaluate((element) => {
      const { backgroundColor, color } = getComputedStyle(element);
      return { backgroundColor, color };
    });
  const [primary, plain] = [await getColors(play), await getColors(partition)];
  expect(primary.backgroundColor).not.toBe(plain.backgroundColor);
  expect(primary.color).not.toBe(primary.backgroundColor);
  await partition.press('Shift+Tab');
  await page.keyboard.press('Tab');
  await expect(partition).toHaveCSS('outline-style', 'solid');
  const { background, ...marks } = await appearance.getColors();
  for (const [mark, color] of Object.entries(marks)) expect(color, mark).not.toBe(background);
  const leader = await conclave.leader();
  const follower = leader === 'n1' ? 'n2' : 'n1';
  expect(await appearance.getNodeFill(leader)).not.toBe(await appearance.getNodeFill(follower));
});

test(
  'the theme follows the system until the user chooses one, and can follow it again',
  FULL,
  async ({ page }) => {
    await page.emulateMedia({ colorScheme: 'light', reducedMotion: 'reduce' });
    const conclave = await openRun(page);
    const getBackground = async (): Promise<string> => {
      await expect(conclave.nodes.first()).toBeVisible();
      await waitForPaint(page);
      return (await new ClusterAppearance(conclave).getColors()).background;
    };
    await expectTheme(page, 'light');
    const light = await getBackground();
    await setSystemTheme(page, 'dark');
    expect(await getBackground()).not.toBe(light);
    await conclave.chooseTheme('paper');
    await expectTheme(page, 'light');
    await page.reload();
    await expectTheme(page, 'light');
    expect(await getBackground()).toBe(light);
    await expect(await conclave.revealMenuItem('Light mode')).toBeChecked();
    await conclave.menuItem('Match the system').click();
    await expectTheme(page, 'dark');
    await setSystemTheme(page, 'light');
  },
);

test('the text alternative has the logs that a question is about', FULL, async ({ page }) => {
  const conclave = await openRun(page);
  const scenario = { v: 2, algorithm: 'raft', nodes: 3, initial: { logs: { n2: [1, 4, 4] } } };
  const ask = { text: 'Who wins?', answer: { type: 'node', of: 'leader' } };
  const scene = { title: 'Logs', scenario, from: { atMs: 1 }, until: { when: 'seated' }, ask };
  await dropFile(page, { v: 1, title: 'Logs', scenes: [scene] });
  await expect(new TextAlternativePage(conclave.page).region).toContainText(
    'The log of n2 ends at index 3. Terms from index 1: 1, 4, 4.',
  );
});
