/** Tests the Steps tab: its rows, its filter, changing the past from it, and the page around it. */
import type { Page } from 'playwright/test';
import { dropFile } from '../support/dropFile';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { getBottom, getBox, getPageOverflow } from '../support/geometry';
import { LessonPage } from '../support/lessonPageObject';
import { openRun, RAFT_FAILOVER } from '../support/openRun';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { PresentationPage } from '../support/presentationPageObject';
import { createShareLink, findFirstMatchingMoment } from '../support/runMomentShareLinks';
import { StepsPage } from '../support/stepsPageObject';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

const ELECTED = /is elected leader/;

/** Opens Steps just after n3's successor is elected. */
async function openFailover(page: Page): Promise<StepsPage> {
  const moment = await findFirstMatchingMoment(
    RAFT_FAILOVER,
    ({ us, world }) => us > 1_200_000 && world.leaderships.length > 0,
  );
  return new StepsPage(await openRun(page, moment.fragment)).open();
}

test('the rows follow the playhead, and the mouse and the keys seek', async ({ page }) => {
  const steps = await openFailover(page);
  const { conclave } = steps;
  const crash = steps.row('n3 crashes');
  await expect(steps.opener).toHaveCount(0);
  await expect(steps.list).toBeFocused();

  await test.step('going back fades the later rows', async () => {
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowLeft');
    await expect(steps.laterRows.first()).toBeAttached();
    await crash.click();
    await conclave.expectMs(1_200_000);
    await expect(steps.currentRow).toContainText('n3 crashes');
    await expect(steps.laterRows.filter({ hasText: ELECTED })).toHaveCount(1);
    await page.keyboard.press('ArrowRight');
    await expect(steps.currentRow).toContainText('starts an election');
  });

  await test.step('Up and Down visit bands, which Enter unfolds', async () => {
    await crash.click();
    await page.keyboard.press('ArrowUp');
    await conclave.expectMs(1_200_000);
    await page.keyboard.press('Enter');
    await expect(steps.row('Hide these events')).toHaveCount(1);
    await page.keyboard.press('ArrowDown');
    await expect.poll(() => conclave.ms()).toBeLessThan(1200);
    await steps.row('Hide these events').click();
    await expect(steps.row('Hide these events')).toHaveCount(0);
  });

  await test.step('closing returns the focus, and a click on the tab leaves the keys working', async () => {
    await conclave.closePanel();
    await expect(steps.opener).toBeFocused();
    await conclave.openPanel('Steps');
    await expect(steps.list).toBeFocused();
    await page.keyboard.press('Space');
    await conclave.expectPlaying(true);
  });
});

test('the filter narrows the rows, and can make each event a step', FULL, async ({ page }) => {
  const steps = await openFailover(page);
  await steps.filterButton.click();
  await steps.search.fill('elected');
  await expect(steps.rows).toHaveText([ELECTED, ELECTED]);
  await steps.search.fill('no such step');
  await expect(steps.body).toContainText('No step matches the filter.');
  await steps.search.fill('');
  await steps.everyEvent.check();
  await steps.row('n3 crashes').click();
  const event = await steps.conclave.event();
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowUp');
  await expect.poll(() => steps.conclave.event()).toBeLessThan(event);
  expect(await steps.conclave.event()).toBeGreaterThanOrEqual(event - 2);
});

test(
  'a past message can be dropped from its arrow, and Undo restores the run',
  FULL,
  async ({ page }) => {
    const steps = await openFailover(page);
    const { conclave } = steps;
    const leader = await conclave.leader();
    await steps.clickArrow(steps.diagram.locator('.seq__arrow.seq--yes.seq--delivered').last());
    await expect(conclave.dialog).toContainText('RequestVoteReply');
    await conclave.dialog.getByRole('button', { name: /^Drop/ }).click();
    await expect.poll(() => conclave.getUserCommands()).toMatchObject([{ do: 'drop' }]);
    await conclave.expectNoLeader();
    await conclave.undo.click();
    await expect.poll(() => conclave.getUserCommands()).toEqual([]);
    await expect(steps.laterRows.filter({ hasText: ELECTED })).toHaveCount(1);
    await steps.list.press('End');
    await conclave.expectLeader(leader);
  },
);

test(
  'a long run scrolls back to its start, and returns to the playhead',
  FULL,
  async ({ page }) => {
    const commands = Array.from({ length: 12 }, (_, at) => [
      { atMs: 1000 + at * 2000, do: 'crash', node: 'leader' },
      { atMs: 2000 + at * 2000, do: 'restart', node: ['n1', 'n2', 'n3', 'n4', 'n5'] },
    ]).flat();
    const scenario = { ...RAFT_FAILOVER, commands, untilMs: 25_000 } as typeof RAFT_FAILOVER;
    const conclave = await openRun(page, await createShareLink(scenario));
    const steps = await new StepsPage(conclave).open();
    await expect(async () => {
      await page.keyboard.press('End');
      expect(await conclave.ms()).toBe(25_000);
    }).toPass();
    await expect(steps.list, 'the first rows take the focus').toBeFocused();
    const firstRow = steps.list.locator('[data-row]').filter({ hasText: /\bstarts?\b(?! an)/ });
    await expect(steps.currentRow).toBeInViewport();
    await expect(firstRow).toHaveCount(0);
    await steps.scroller.hover();
    await expect(async () => {
      await page.mouse.wheel(0, -2000);
      await expect(firstRow.first()).toBeInViewport({ timeout: 200 });
    }).toPass({ intervals: [50] });
    expect(await conclave.ms(), 'scrolling does not seek').toBe(25_000);
    await steps.goToCurrent.click();
    await expect(steps.currentRow).toBeInViewport();
  },
);

test('a lesson’s question gets no answer from Steps', FULL, async ({ page }) => {
  const conclave = await openRun(page);
  const options = [
    { text: 'n1', right: { when: 'seated', node: ['n1'] }, because: 'It times out first.' },
    { text: 'n2', right: { when: 'seated', node: ['n2'] }, because: 'It times out later.' },
  ];
  const scene = {
    title: 'A crash',
    scenario: 'raft/leader-crashes',
    from: { atMs: 1050 },
    until: { when: 'seated' },
    ask: { text: 'Who leads next?', options },
  };
  await dropFile(page, { v: 1, title: 'Failover', scenes: [scene] });
  await expect(new LessonPage(conclave).panel).toContainText('Who leads next?');
  const steps = new StepsPage(conclave);
  await page.keyboard.press('Shift+S');
  await expect(steps.list).toBeFocused();
  for (const key of ['ArrowRight', 'ArrowDown', 'End']) await page.keyboard.press(key);
  await expect(steps.row(ELECTED)).toHaveCount(1);
  await expect(steps.rows.filter({ hasNotText: / pass/ }).last()).toContainText('n4 crashes');
  await conclave.expectMs(1_050_000);
});

test('Steps has its sizes, and the tabs do not move', FULL, async ({ page }) => {
  const conclave = await openRun(
    page,
    (await findMomentInClusterState('election', 'raft', 5)).fragment,
  );
  const steps = new StepsPage(conclave);
  const tabs = conclave.details.getByRole('tablist');
  for (const [width, height, stepsWidth] of [
    [320, 568, 320],
    [390, 844, 390],
    [844, 390, 390],
    [1024, 768, 390],
    [1920, 1080, 758.4],
    [1366, 768, 624],
  ] as const) {
    await page.setViewportSize({ width, height });
    await conclave.openPanel('Overview');
    const before = await getBox(tabs);
    await conclave.openPanel('Steps');
    await expect(steps.currentRow).toBeInViewport();
    const after = await getBox(tabs);
    expect((await getBox(conclave.details)).width, `${width}`).toBeCloseTo(stepsWidth, 0);
    expect(after.x, `${width}`).toBeCloseTo(before.x, 0);
    expect(after.width, `${width}`).toBeCloseTo(before.width, 0);
    expect(await tabs.evaluate((list) => list.scrollWidth - list.clientWidth), `${width}`).toBe(0);
    expect((await getPageOverflow(page)).x).toBe(0);
    await conclave.button('Play').click({ trial: true });
  }
  await expect(await conclave.revealMenuItem('What if?')).toHaveRole('menuitem');
  await page.keyboard.press('Escape');

  await test.step('a notice stays clear of the card', async () => {
    await steps.list.press('h');
    const notice = await getBox(conclave.notices.getByRole('paragraph').last());
    expect(getBottom(notice)).toBeLessThan((await getBox(steps.card)).y);
  });

  await test.step('a presentation has large rows, a legend and no card', async () => {
    await page.setViewportSize({ width: 1024, height: 768 });
    const presentation = new PresentationPage(conclave);
    await presentation.enter();
    await presentation.choose('Steps');
    await expect(steps.currentRow).toHaveCSS('font-size', /^20(\.00\d*)?px$/);
    expect((await getBox(conclave.details)).width).toBeCloseTo(528, 0);
    await expect(steps.card).toHaveCount(0);
    await expect(steps.legend).toContainText('RequestVote');
  });
});
