/** Tests presentation mode: what is shown, how it is controlled and that it does not affect the run. */
import { getAlgorithmPicker } from '../support/algorithmPicker';
import { Caption } from '../support/captionPageObject';
import { ClusterAppearance } from '../support/clusterAppearance';
import { ClusterView } from '../support/clusterViewPageObject';
import { ConclavePage } from '../support/conclavePageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { getBox, getGap, waitForPaint } from '../support/geometry';
import { DESKTOP_MIN_SIZES, findPageLayoutProblems } from '../support/layoutChecks';
import { openRaftRun } from '../support/openRun';
import { openMoment } from '../support/openRunInPlace';
import { BEFORE_NOTICE_EXPIRES, expect, FULL, test } from '../support/playwrightFixtures';
import { toFrame } from '../support/runMomentShareLinks';
import { PresentationPage } from '../support/presentationPageObject';
import { DESKTOP, formatScreen, FULL_HD, PHONE } from '../support/screens';

const PRESENTATION_SIZES = { ...DESKTOP_MIN_SIZES, names: 28, pills: 22, caption: 28 };

const isName = (text: string): boolean => /^RequestVote(Reply)?$/.test(text);

for (const screen of [DESKTOP, FULL_HD]) {
  test(
    `text is large enough for a classroom at ${formatScreen(screen)}, and messages have labels`,
    FULL,
    async ({ page }) => {
      await page.setViewportSize(screen);
      await page.emulateMedia({ reducedMotion: 'reduce' });
      const conclave = new ConclavePage(page);
      const presentation = new PresentationPage(conclave);
      const readLabels = async (): Promise<readonly string[]> => {
        const { messageLabels } = new ClusterAppearance(conclave);
        await expect.poll(() => messageLabels.count(), 'labels, not dots').toBeGreaterThan(3);
        return messageLabels.allTextContents();
      };
      for (const [nodes, state] of [
        [5, 'election'],
        [5, 'partitioned'],
        [9, 'rest'],
        [25, 'rest'],
      ] as const) {
        const moment = await findMomentInClusterState(state, 'raft', nodes);
        await openMoment(conclave, state === 'election' ? await toFrame(moment) : moment);
        await presentation.enter();
        await waitForPaint(page);
        const { faults, names, pills } = await findPageLayoutProblems(
          page,
          nodes > 9 ? { ...PRESENTATION_SIZES, names: 20 } : PRESENTATION_SIZES,
        );
        expect.soft(faults, `${nodes} nodes, ${state}`).toEqual([]);
        if (nodes <= 9) expect(names).toBeGreaterThanOrEqual(nodes);
        if (state === 'election') expect(pills, 'messages have labels').toBeGreaterThan(1);
        if (state === 'election')
          expect((await readLabels()).filter((text) => !isName(text))).toEqual([]);
        await presentation.leave();
      }
      if (screen !== FULL_HD) return;

      await test.step('with 9 nodes, a message has its whole name or none', async () => {
        await openMoment(
          conclave,
          await toFrame(await findMomentInClusterState('election', 'raft', 9)),
        );
        await presentation.enter();
        await waitForPaint(page);
        const labels = await readLabels();
        expect(labels.filter((text) => text !== '' && !isName(text))).toEqual([]);
      });
    },
  );
}

test(
  'shows only the run, and works with a remote, the keyboard and its toolbar',
  FULL,
  async ({ page }) => {
    const conclave = await openRaftRun(page, 'rest');
    const presentation = new PresentationPage(conclave);
    const [algorithm, caption] = [getAlgorithmPicker(page), new Caption(conclave).text];

    await test.step('shows the cluster view, caption and leader bar until Esc or F exits', async () => {
      await presentation.enterFromMenu();
      await expect(algorithm).toBeHidden();
      await expect(conclave.button('More faults')).toBeHidden();
      await expect(conclave.nodes).toHaveCount(5);
      await expect(conclave.leaderBar).toBeVisible();
      await expect(new ClusterView(conclave).legend).toBeHidden();
      await expect(caption).toBeVisible();
      await expect(conclave.details).toHaveCount(0);
      await presentation.choose('Steps');
      await expect(conclave.details, 'the panel opens without leaving the mode').toBeVisible();
      await presentation.choose('Hide Steps');
      await expect(conclave.details).toHaveCount(0);
      await expect(algorithm).toBeHidden();
      await expect.poll(() => presentation.isFullscreen()).toBe(true);
      await page.keyboard.press('Escape');
      await expect.poll(() => presentation.isFullscreen()).toBe(false);
      await expect(presentation.toolbar, 'Esc first leaves full screen').toBeVisible();
      await page.keyboard.press('Escape');
      await expect(algorithm).toBeVisible();
      await presentation.enter();
      await expect(algorithm).toBeHidden();
      await presentation.leave();
      await expect(algorithm).toBeVisible();
      expect(conclave.getUserCommands(), 'the run is unchanged').toEqual([]);
    });

    await test.step('a remote moves through the important steps, and the other shortcuts still work', async () => {
      // Each press then arrives at once, so the loop cannot press once too often.
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await presentation.enter();
      const old = await conclave.leader();
      await page.keyboard.press('c');
      await conclave.expectCrashed(old);
      const captions = new Set<string | null>();
      for (let clicks = 0; clicks < 12; clicks += 1) {
        await page.keyboard.press('PageDown');
        await waitForPaint(page);
        captions.add(await caption.textContent());
        if ((await conclave.leaders.count()) === 1) break;
      }
      expect(captions.size, 'the caption changes with the clicks').toBeGreaterThan(1);
      await expect(conclave.leaders).toHaveCount(1);
      await page.keyboard.press('PageUp');
      await conclave.expectNoLeader();
      await page.keyboard.press('n');
      await expect(conclave.leaders).toHaveCount(1);
      await page.keyboard.press('u');
      await conclave.expectCrashed(old, false);
    });

    await test.step('the toolbar injects faults', async () => {
      await presentation.partition.click();
      await presentation.heal.click();
      await presentation.crashLeader.click();
      await expect
        .poll(() => conclave.getUserCommands().map((command) => command['do']))
        .toEqual(['partition', 'heal', 'crash']);
    });
  },
);

test('the cluster, the caption and the bar each have their own space', FULL, async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#scenario=payments/twice');
  const conclave = new ConclavePage(page);
  const [presentation, { text }] = [new PresentationPage(conclave), new Caption(conclave)];
  await expect(conclave.node('n1')).toBeVisible();
  await presentation.enter();
  await expect(text, 'the description').toContainText('n1 checks that it is the leader');
  await expect(text).toHaveCSS('font-size', /^28(\.0\d*)?px$/);
  await expect(page.locator('.notice:visible')).toHaveCount(0, BEFORE_NOTICE_EXPIRES);
  const [stage, caption] = [await getBox(conclave.stage), await getBox(text)];
  expect(stage.height).toBeGreaterThan(0.75 * 768);
  expect(stage.y + stage.height).toBeLessThanOrEqual(caption.y);
  expect(caption.y + caption.height).toBeLessThanOrEqual((await getBox(presentation.toolbar)).y);

  await test.step('a phone has the faults in the menu', async () => {
    await presentation.resize(PHONE);
    await expect(presentation.partition).toBeHidden();
    await presentation.choose('Partition');
    await presentation.more.click();
    await expect(conclave.menuItem('Heal')).toBeVisible();
  });
});

test('the bar counts, and has room for every control', FULL, async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  const conclave = await openRaftRun(page, 'rest');
  const presentation = new PresentationPage(conclave);
  const { toolbar } = presentation;
  await presentation.enter();
  await presentation.crashLeader.click();
  await expect(toolbar).toContainText(/0 messages since n\d crashed/);
  await page.keyboard.press('-');
  await expect(toolbar).toContainText('0.5×');
  await page.keyboard.press('Shift+Equal');
  await expect(toolbar).not.toContainText('0.5×');
  for (const screen of [null, PHONE]) {
    if (screen) await presentation.resize(screen);
    expect(await toolbar.evaluate((bar) => bar.scrollWidth - bar.clientWidth)).toBe(0);
    expect((await getBox(conclave.leaderBar)).width).toBeGreaterThan(100);
  }
});

test.describe('with a fake clock', () => {
  test.use({ isolatedContext: true });

  test('uses fullscreen if available, and follows the pointer', FULL, async ({ page }) => {
    await page.clock.install();
    const conclave = await openRaftRun(page, 'rest');
    const presentation = new PresentationPage(conclave);
    await presentation.enter();
    await expect.poll(() => presentation.isFullscreen()).toBe(true);

    await test.step('a node is clickable where it is drawn, and its toolbar opens next to it', async () => {
      await waitForPaint(page);
      for (const id of ['n1', 'n3', 'n4']) {
        const center = await conclave.getNodeCenter(id);
        await page.mouse.click(center.x, center.y);
        await conclave.expectSelected(id);
        expect(getGap(await getBox(conclave.toolbar(id)), center), id).toBeLessThan(260);
        await page.keyboard.press('Escape');
        await expect(conclave.toolbar(id)).toHaveCount(0);
        await expect(presentation.toolbar, 'Esc closes one thing at a time').toBeVisible();
      }
    });

    await test.step('the cursor is hidden while the pointer rests', async () => {
      await page.mouse.move(300, 300);
      await page.clock.fastForward(3000);
      await presentation.expectCursorHidden();
    });

    await test.step('an Esc that the browser takes to leave fullscreen closes only the dialog', async () => {
      await page.keyboard.press('s');
      await expect(page.getByRole('dialog').and(page.locator(':focus-within'))).toBeVisible();
      await page.evaluate(() => document.exitFullscreen());
      await expect(page.getByRole('dialog')).toHaveCount(0);
      await expect(presentation.toolbar).toBeVisible();
      await page.keyboard.press('PageUp');
      await expect.poll(() => presentation.isFullscreen()).toBe(true);
      await waitForPaint(page);
    });

    await test.step('the mode goes on without fullscreen', async () => {
      await page.evaluate(() => document.exitFullscreen());
      const before = await new Caption(conclave).text.textContent();
      await page.keyboard.press('PageDown');
      await expect(new Caption(conclave).text).not.toHaveText(before ?? '');
      await expect(presentation.toolbar).toBeVisible();
      expect(await presentation.isFullscreen()).toBe(false);
      await presentation.choose('Full screen');
      await expect.poll(() => presentation.isFullscreen()).toBe(true);
      await presentation.leave();
      await expect.poll(() => presentation.isFullscreen()).toBe(false);
      await page.evaluate(() => {
        Element.prototype.requestFullscreen = () => Promise.reject(new TypeError('not allowed'));
      });
      await presentation.enter();
      expect(await presentation.isFullscreen()).toBe(false);
      await presentation.choose('Exit presentation mode');
      await expect(getAlgorithmPicker(page)).toBeVisible();
    });
  });
});

test(
  'an exercise shows its question, a round per press, and then its answer',
  FULL,
  async ({ page }) => {
    await page.setViewportSize({ width: 1024, height: 768 });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto('./#scenario=bully/tanenbaum');
    const conclave = new ConclavePage(page);
    const [board, caption] = [
      page.getByRole('region', { name: 'Exercise' }),
      new Caption(conclave).text,
    ];
    await conclave.button('Show the answer').click();
    await new PresentationPage(conclave).enter();
    await expect(board).toContainText('?');
    await expect(conclave.leaderBar).toBeHidden();
    for (const [at, count] of [3, 8, 9, 15].entries()) {
      await page.keyboard.press('PageDown');
      await expect(caption).toContainText(`Round ${at + 1}:`);
      await expect(board).toContainText(new RegExp(`^${count} messages counted so far`));
      expect(await caption.evaluate((one) => one.scrollHeight - one.clientHeight)).toBeLessThan(3);
    }
    for (const press of ['the last', 'past the end']) {
      await page.keyboard.press('PageDown');
      await expect(board, press).toContainText(
        /^Winner: 615 messages.*6 ELECTION3 OK6 COORDINATOR$/,
      );
    }
    await page.keyboard.press('PageUp');
    await expect(caption).toContainText('Round 4:');
  },
);

test('a figure with steps takes one press for each', FULL, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#scenario=raft/figure-8-steps-d');
  const conclave = new ConclavePage(page);
  await expect(conclave.node('S1')).toBeVisible();
  await new PresentationPage(conclave).enter();
  for (const [key, step, entries] of [
    ['PageDown', 'a', 7],
    ['PageDown', 'b', 8],
    ['PageDown', 'c', 10],
    ['PageDown', 'd', 10],
    ['PageDown', 'd', 10],
    ['PageUp', 'c', 10],
  ] as const) {
    await page.keyboard.press(key);
    await expect(new Caption(conclave).text).toContainText(`(${step})`);
    await expect(new ClusterView(conclave).logEntries).toHaveCount(entries);
  }
});
