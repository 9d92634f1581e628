/**
 * Tests the timeline (a space-time diagram) by keyboard, mouse and touch, and its screen reader
 * output.
 */
import type { Page } from 'playwright/test';
import { expectNoAxeViolations } from '../support/axeChecks';
import { ClusterView } from '../support/clusterViewPageObject';
import type { ConclavePage } from '../support/conclavePageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { getBox, getPageOverflow, getRight } from '../support/geometry';
import { drag, dragElement } from '../support/gestures';
import {
  DESKTOP_MIN_SIZES,
  PHONE_MIN_SIZES,
  findPageLayoutProblems,
} from '../support/layoutChecks';
import { LeaderBar } from '../support/leaderBarPageObject';
import { openRaftRun, openRun } from '../support/openRun';
import { closeNotices } from '../support/openRunInPlace';
import { parseFirstDisplayedTimeMs } from '../support/parseDisplayedTime';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { TimelinePage } from '../support/timelinePageObject';

/** Extracts the time from a text such as "n1. 1,086.1 ms: n1 receives AppendEntries from n3". */
function parseTimeMs(text: string | null): number {
  const ms = parseFirstDisplayedTimeMs(text ?? '');
  if (ms === null) throw new Error(`no time in "${text}"`);
  return ms;
}

async function openTimeline(
  page: Page,
): Promise<{ conclave: ConclavePage; timeline: TimelinePage }> {
  const conclave = await openRaftRun(page, 'two-leaders');
  const timeline = new TimelinePage(conclave);
  await timeline.open();
  return { conclave, timeline };
}

test('opens from its tab, changes its time range and closes', async ({ page }) => {
  const { conclave, timeline } = await openTimeline(page);
  await expect(timeline.range('Election')).toHaveAttribute('aria-pressed', 'true');
  await expect.poll(() => timeline.lines()).toBeGreaterThan(20);
  await closeNotices(conclave);
  expect((await findPageLayoutProblems(page, DESKTOP_MIN_SIZES)).faults).toEqual([]);
  expect(await timeline.getSpanMs()).not.toBe(400);
  await timeline.range('Run').click();
  await expect.poll(() => timeline.window()).toEqual({ fromMs: 0, toMs: 2000 });
  await timeline.range('Detail').click();
  await expect.poll(() => timeline.getSpanMs()).toBeCloseTo(400, 0);
  await timeline.zoomIn.click();
  await expect.poll(async () => (await timeline.window()).toMs).toBeLessThan(1600);
  await expect(timeline.range('Detail')).toHaveAttribute('aria-pressed', 'false');
  await timeline.closeButton.click();
  await expect(timeline.region).toHaveCount(0);
  await expect(timeline.opener).toBeFocused();
});

test(
  'the bracket on the leader bar moves and resizes the range, and the link keeps it',
  FULL,
  async ({ page }) => {
    const { conclave, timeline } = await openTimeline(page);
    const msPerPixel = await new LeaderBar(conclave).getMsPerPixel();
    const [ms, before] = [await conclave.ms(), await timeline.window()];
    // The range's label updates only four times per second.
    const expectMoved = (end: 'fromMs' | 'toMs', px: number): Promise<void> =>
      expect
        .poll(async () => Math.abs((await timeline.window())[end] - before[end] - px * msPerPixel))
        .toBeLessThan(3);
    await timeline.dragBracket('whole', -200);
    await expectMoved('fromMs', -200);
    await expectMoved('toMs', -200);
    await timeline.dragBracket('to', 120);
    await expectMoved('toMs', -80);
    await expectMoved('fromMs', -200);
    expect(await conclave.ms(), 'the playhead stays').toBe(ms);

    await page.keyboard.press(',');
    await expect
      .poll(() => conclave.getLinkInUrl()?.document ?? {})
      .toHaveProperty('view.windowMs');
    const shown = await timeline.window();
    await conclave.reopenFromUrl();
    await expect(timeline.region).toBeVisible();
    await expect.poll(async () => (await timeline.window()).fromMs).toBeCloseTo(shown.fromMs, 0);
    expect((await timeline.window()).toMs).toBeCloseTo(shown.toMs, 0);
  },
);

test(
  'navigates events and nodes, selects a message and filters by keyboard',
  FULL,
  async ({ page }) => {
    const { conclave, timeline } = await openTimeline(page);
    const getCursor = (): Promise<string> => timeline.getCursorDescription();

    await test.step('arrows move between events and nodes', async () => {
      await timeline.grid.press('ArrowLeft');
      await expect.poll(getCursor).toMatch(/^n1\. [\d,.]+ ms: /);
      await page.keyboard.press('ArrowLeft');
      const firstMs = parseTimeMs(await getCursor());
      await page.keyboard.press('ArrowDown');
      await expect.poll(getCursor).toMatch(/^n2\. /);
      await page.keyboard.press('ArrowUp');
      await expect.poll(getCursor).toMatch(/^n1\. /);
      await page.keyboard.press('ArrowLeft');
      await expect.poll(async () => parseTimeMs(await getCursor())).toBeLessThan(firstMs);
    });

    await test.step('Enter selects a delivery, and M shows its message', async () => {
      await expect(async () => {
        await page.keyboard.press('ArrowLeft');
        expect(await getCursor()).toContain('n1 receives');
      }).toPass({ timeout: 10_000, intervals: [0] });
      const deliveryMs = parseTimeMs(await getCursor());
      await page.keyboard.press('Enter');
      await conclave.expectMs(deliveryMs * 1000);
      await expect(timeline.selectionNote).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(timeline.selectionNote).toHaveCount(0);
      await page.keyboard.press('m');
      await expect(timeline.message).toContainText('term');
      await timeline.goToSend.click();
      await expect.poll(() => conclave.ms()).toBeLessThan(deliveryMs);
      await timeline.followMessage.click();
      await conclave.expectPlaying(false);
      await conclave.expectMs(deliveryMs * 1000);
    });

    await test.step('the filter hides heartbeats', async () => {
      const lines = await timeline.lines();
      await timeline.filterToggle.press('Enter');
      await expect(timeline.heartbeatFilter).toBeChecked();
      await timeline.heartbeatFilter.press('Space');
      await expect(timeline.heartbeatFilter).not.toBeChecked();
      await expect.poll(() => timeline.lines()).toBeLessThan(lines);
      await page.keyboard.press('Escape');
      await expect(timeline.heartbeatFilter).toHaveCount(0);
    });
  },
);

test('selects an event, pans, zooms and resizes by mouse', FULL, async ({ page }) => {
  const { conclave, timeline } = await openTimeline(page);
  const getCursor = (): Promise<string> => timeline.getCursorDescription();
  await timeline.grid.focus();
  for (const key of ['ArrowLeft', 'ArrowDown', 'ArrowDown', 'ArrowLeft', 'ArrowLeft']) {
    await page.keyboard.press(key);
  }
  await expect.poll(getCursor).toMatch(/^n3\. /);
  const targetMs = parseTimeMs(await getCursor());
  await page.keyboard.press('Escape');
  await expect.poll(getCursor).toBe('');
  const { x, y } = await timeline.getPointOnLane(targetMs, 2, 5);
  await page.mouse.click(x, y);
  await conclave.expectMs(targetMs * 1000);
  await expect.poll(getCursor).toMatch(/^n3\. /);

  const { fromMs, toMs } = await timeline.window();
  await drag(page, { x, y: y + 14 }, 120, 0);
  await expect.poll(async () => (await timeline.window()).fromMs).toBeLessThan(fromMs);
  await conclave.expectMs(targetMs * 1000);
  await page.mouse.wheel(0, -400);
  await expect.poll(() => timeline.getSpanMs()).toBeLessThan((toMs - fromMs) * 0.8);

  const height = await timeline.getHeight();
  await dragElement(timeline.divider, 0, -60);
  await expect.poll(() => timeline.getHeight()).toBeGreaterThan(height + 40);
  await timeline.divider.press('End');
  await expect.poll(() => timeline.getHeight()).toBe(await timeline.getMaxHeight());
  await page.keyboard.press('Home');
  await expect.poll(() => timeline.getHeight()).toBeLessThan(height);
});

test(
  'clears the selection when an action in the past removes the event',
  FULL,
  async ({ page }) => {
    const conclave = await openRaftRun(page, 'crashed');
    const timeline = new TimelinePage(conclave);
    await timeline.opener.press('Enter');
    await expect(timeline.grid).toBeFocused();
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.press('Enter');
    await expect(timeline.selectionNote).toBeVisible();
    await conclave.chooseFromMenu('Previous key event');
    await expect.poll(() => conclave.ms()).toBeLessThan(1200);
    await new ClusterView(conclave).act('n1', 'Crash');
    await expect(timeline.selectionNote).toHaveCount(0);
    await expect.poll(() => timeline.getCursorDescription()).toBe('');
    await expect.poll(() => timeline.lines()).toBeGreaterThan(5);
  },
);

test(
  'lists the events in the range, and follows the playhead during playback',
  FULL,
  async ({ page }) => {
    const { fragment } = await findMomentInClusterState('rest', 'bully', 5);
    const conclave = await openRun(page, fragment);
    const timeline = new TimelinePage(conclave);
    await timeline.open();
    await timeline.range('Detail').click();
    await timeline.listToggle.click();
    await expect.poll(() => timeline.getSpanMs()).toBeCloseTo(400, 0);
    const item = timeline.listItems.first();
    const getItemMs = async (): Promise<number> => parseTimeMs(await item.innerText());
    await expect.poll(getItemMs).toBeGreaterThanOrEqual((await timeline.window()).fromMs);
    const itemMs = await getItemMs();
    await item.click();
    await conclave.expectMs(itemMs * 1000);
    await expect(item).toHaveAttribute('aria-current', 'true');

    await timeline.range('Detail').click();
    await conclave.play();
    const { fromMs } = await timeline.window();
    await expect.poll(async () => (await timeline.window()).fromMs).toBeGreaterThan(fromMs + 50);
    await conclave.pause();
    await expect
      .poll(async () => {
        const range = await timeline.window();
        return ((await conclave.ms()) - range.fromMs) / (range.toMs - range.fromMs);
      })
      .toBeCloseTo(0.75, 1);
  },
);

test('has no axe violations, and draws in forced colors', FULL, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const { timeline } = await openTimeline(page);
  await timeline.grid.press('ArrowLeft');
  await page.keyboard.press('Enter');
  await timeline.listToggle.click();
  await timeline.filterToggle.click();
  await expectNoAxeViolations(page, 'the timeline with its list and filter');
  const picture = await timeline.picture();
  await page.emulateMedia({ forcedColors: 'active' });
  await expect.poll(async () => (await timeline.picture()) === picture).toBe(false);
  await expect.poll(() => timeline.lines()).toBeGreaterThan(20);
});

test.describe('a phone', () => {
  test.use({ viewport: { width: 320, height: 640 }, hasTouch: true, isMobile: true });

  test(
    'opens by touch without horizontal scrolling, and only one sheet is open at a time',
    FULL,
    async ({ page }) => {
      const { conclave, timeline } = await openTimeline(page);
      await expect.poll(() => timeline.lines()).toBeGreaterThan(20);
      await expect(conclave.leaderBar).toBeInViewport();
      const ranges = (['Detail', 'Election', 'Run'] as const).map((name) => timeline.range(name));
      for (const button of [...ranges, timeline.zoomIn, timeline.listToggle]) {
        const box = await getBox(button);
        expect(box.x, String(button)).toBeGreaterThanOrEqual(0);
        expect(getRight(box), String(button)).toBeLessThanOrEqual(320);
        expect(box.height, String(button)).toBeGreaterThanOrEqual(24);
      }
      await closeNotices(conclave);
      const { faults } = await findPageLayoutProblems(page, { ...PHONE_MIN_SIZES, caption: 15 });
      expect(faults.filter((fault) => !fault.startsWith('over'))).toEqual([]);
      expect((await getPageOverflow(page)).x).toBe(0);
      const { y } = await conclave.getNodeCenter('n1');
      expect(y).toBeLessThan((await getBox(timeline.region)).y);
      await timeline.closeButton.tap();
      await conclave.openDetails();
      await expect(conclave.details).toBeVisible();
      await expect(timeline.region).toHaveCount(0);
    },
  );
});
