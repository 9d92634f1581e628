/**
 * Tests the timeline (a space-time diagram) by keyboard, mouse and touch, and its screen reader
 * output.
 */
import AxeBuilder from '@axe-core/playwright';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import {
  DESKTOP_MIN_SIZES,
  PHONE_MIN_SIZES,
  findPageLayoutProblems,
} from '../support/layoutChecks';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { TimelinePage } from '../support/timelinePageObject';

/** Extracts the time from a text such as "n1. 1,086.1 ms: n1 receives AppendEntries from n3". */
function parseTimeMs(text: string): number {
  const digits = /([\d,.]+) ms/.exec(text)?.[1];
  if (digits === undefined) throw new Error(`no instant in "${text}"`);
  return Number(digits.replaceAll(',', ''));
}

/** Returns the display settings stored in the page's URL. */
function getViewHints(conclave: ConclavePage): Readonly<Record<string, unknown>> | undefined {
  return conclave.getLinkInUrl()?.document['view'] as Readonly<Record<string, unknown>> | undefined;
}

test('opens from its tab, changes its time range and closes', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('two-leaders', 'raft', 5)).fragment);
  const timeline = new TimelinePage(conclave);
  await timeline.open();
  await expect(timeline.button('Election')).toHaveAttribute('aria-pressed', 'true');
  await expect.poll(() => timeline.lines()).toBeGreaterThan(20);
  const close = conclave.notices.getByRole('button', { name: 'Close' });
  if (await close.isVisible()) await close.click();
  expect((await findPageLayoutProblems(page, DESKTOP_MIN_SIZES)).faults).toEqual([]);
  const election = await timeline.window();
  await timeline.button('Run').click();
  await expect.poll(async () => (await timeline.window()).fromMs).toBe(0);
  await expect.poll(async () => (await timeline.window()).toMs).toBe(2000);
  await timeline.button('Detail').click();
  await expect
    .poll(async () => {
      const { fromMs, toMs } = await timeline.window();
      return Math.round(toMs - fromMs);
    })
    .toBe(400);
  expect(election.toMs - election.fromMs).not.toBe(400);
  await timeline.button('Zoom in').click();
  await expect.poll(async () => (await timeline.window()).toMs).toBeLessThan(1600);
  await expect(timeline.button('Detail')).toHaveAttribute('aria-pressed', 'false');
  await timeline.button('Close the timeline').click();
  await expect(timeline.region).toHaveCount(0);
  await expect(conclave.button('Timeline')).toBeFocused();
});

test(
  'the bracket on the leader bar moves and resizes the range, and the link keeps it',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('two-leaders', 'raft', 5)).fragment);
    const timeline = new TimelinePage(conclave);
    await timeline.open();
    const bracket = page.locator('.timeline-bracket');
    const drag = async (part: string, px: number): Promise<void> => {
      const grip = await bracket.locator(`.timeline-bracket__grip--${part}`).boundingBox();
      if (grip === null) throw new Error(`no ${part}`);
      const [x, y] = [grip.x + grip.width / 2, grip.y + 8];
      await page.mouse.move(x, y);
      await page.mouse.down();
      await page.mouse.move(x + px, y, { steps: 4 });
      await page.mouse.up();
    };
    const strip = await conclave.leaderBar.boundingBox();
    const spanMs = Number(await conclave.leaderBar.getAttribute('aria-valuemax'));
    const pxToMs = (px: number): number => (px / (strip?.width ?? 1)) * spanMs;
    const at = await conclave.ms();
    const before = await timeline.window();
    /**
     * Returns how far one end of the timeline's range is from `targetMs`. Callers must poll,
     * because the range label updates only four times per second.
     */
    const getErrorMs = async (end: 'fromMs' | 'toMs', targetMs: number): Promise<number> =>
      Math.abs((await timeline.window())[end] - targetMs);
    await drag('whole', -200);
    await expect.poll(() => getErrorMs('fromMs', before.fromMs - pxToMs(200))).toBeLessThan(3);
    expect(await getErrorMs('toMs', before.toMs - pxToMs(200))).toBeLessThan(3);
    await drag('to', 120);
    await expect.poll(() => getErrorMs('toMs', before.toMs - pxToMs(80))).toBeLessThan(3);
    expect(await getErrorMs('fromMs', before.fromMs - pxToMs(200))).toBeLessThan(3);
    expect(await conclave.ms(), 'the playhead stays').toBe(at);

    await page.keyboard.press(',');
    await expect.poll(() => getViewHints(conclave)?.['windowMs']).toBeDefined();
    const shown = await timeline.window();
    await conclave.openWithFullLoad(new URL(page.url()).hash);
    await expect(timeline.region).toBeVisible();
    await expect.poll(async () => (await timeline.window()).fromMs).toBeCloseTo(shown.fromMs, 0);
    expect((await timeline.window()).toMs).toBeCloseTo(shown.toMs, 0);
  },
);

test('navigates events and nodes, selects a message and filters by keyboard', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('two-leaders', 'raft', 5)).fragment);
  const timeline = new TimelinePage(conclave);
  await timeline.open();
  await timeline.grid.focus();
  await page.keyboard.press('ArrowLeft');
  await expect.poll(() => timeline.getCursorDescription()).toMatch(/^n1\. [\d,.]+ ms: /);
  await page.keyboard.press('ArrowLeft');
  const first = await timeline.getCursorDescription();
  await page.keyboard.press('ArrowDown');
  await expect.poll(() => timeline.getCursorDescription()).toMatch(/^n2\. /);
  await page.keyboard.press('ArrowUp');
  await expect.poll(() => timeline.getCursorDescription()).toMatch(/^n1\. /);
  await page.keyboard.press('ArrowLeft');
  await expect
    .poll(async () => parseTimeMs(await timeline.getCursorDescription()))
    .toBeLessThan(parseTimeMs(first));
  await expect(async () => {
    await page.keyboard.press('ArrowLeft');
    expect(await timeline.getCursorDescription()).toContain('n1 receives');
  }).toPass({ timeout: 5000, intervals: [0] });
  const chosen = await timeline.getCursorDescription();
  await page.keyboard.press('Enter');
  await conclave.expectMs(parseTimeMs(chosen) * 1000);
  await expect(timeline.region.getByText('Causes and effects are highlighted.')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(timeline.region.getByText('Causes and effects are highlighted.')).toHaveCount(0);
  await page.keyboard.press('m');
  const message = timeline.region.getByRole('group', { name: /^n\d>n\d#\d+/ });
  await expect(message).toContainText('term');
  await timeline.button('Go to send').click();
  await expect.poll(() => conclave.ms()).toBeLessThan(parseTimeMs(chosen));
  await timeline.button('Follow').click();
  await conclave.expectPlaying(false);
  await conclave.expectMs(parseTimeMs(chosen) * 1000);

  const before = await timeline.lines();
  await timeline.button('Filter and legend').focus();
  await page.keyboard.press('Enter');
  const heartbeat = timeline.region.getByRole('checkbox', { name: /heartbeat/ });
  await expect(heartbeat).toBeChecked();
  await heartbeat.focus();
  await page.keyboard.press('Space');
  await expect(heartbeat).not.toBeChecked();
  await expect.poll(() => timeline.lines()).toBeLessThan(before);
  await page.keyboard.press('Escape');
  await expect(heartbeat).toHaveCount(0);
});

test('selects an event, pans, zooms and resizes by mouse', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('two-leaders', 'raft', 5)).fragment);
  const timeline = new TimelinePage(conclave);
  await timeline.open();
  await timeline.grid.focus();
  for (const key of ['ArrowLeft', 'ArrowDown', 'ArrowDown', 'ArrowLeft', 'ArrowLeft']) {
    await page.keyboard.press(key);
  }
  await expect.poll(() => timeline.getCursorDescription()).toMatch(/^n3\. /);
  const targetMs = parseTimeMs(await timeline.getCursorDescription());
  await page.keyboard.press('Escape');
  await expect.poll(() => timeline.getCursorDescription()).toBe('');
  const point = await timeline.getPointOnLane(targetMs, 2, 5);
  await page.mouse.click(point.x, point.y);
  await conclave.expectMs(targetMs * 1000);
  await expect.poll(() => timeline.getCursorDescription()).toMatch(/^n3\. /);

  const before = await timeline.window();
  await page.mouse.move(point.x, point.y + 14);
  await page.mouse.down();
  await page.mouse.move(point.x + 120, point.y + 14, { steps: 4 });
  await page.mouse.up();
  await expect.poll(async () => (await timeline.window()).fromMs).toBeLessThan(before.fromMs);
  await conclave.expectMs(targetMs * 1000);
  await page.mouse.wheel(0, -400);
  await expect
    .poll(async () => {
      const { fromMs, toMs } = await timeline.window();
      return toMs - fromMs;
    })
    .toBeLessThan((before.toMs - before.fromMs) * 0.8);

  const height = async (): Promise<number> =>
    Number(await timeline.divider.getAttribute('aria-valuenow'));
  const was = await height();
  const bar = await timeline.divider.boundingBox();
  if (bar === null) throw new Error('no divider');
  await page.mouse.move(bar.x + bar.width / 2, bar.y + bar.height / 2);
  await page.mouse.down();
  await page.mouse.move(bar.x + bar.width / 2, bar.y - 60, { steps: 4 });
  await page.mouse.up();
  await expect.poll(height).toBeGreaterThan(was + 40);
  await timeline.divider.focus();
  await page.keyboard.press('End');
  const maxHeight = Number(await timeline.divider.getAttribute('aria-valuemax'));
  await expect.poll(height).toBe(maxHeight);
  await page.keyboard.press('Home');
  await expect.poll(height).toBeLessThan(was);
});

test(
  'clears the selection when an action in the past removes the event',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('crashed', 'raft', 5)).fragment);
    const timeline = new TimelinePage(conclave);
    await conclave.button('Timeline').focus();
    await page.keyboard.press('Enter');
    await expect(timeline.grid).toBeFocused();
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.press('Enter');
    await expect(timeline.region.getByText('Causes and effects are highlighted.')).toBeVisible();
    await conclave.button('Previous key event').click();
    await expect.poll(() => conclave.ms()).toBeLessThan(1200);
    await conclave.node('n1').click();
    await conclave.toolbar('n1').getByRole('button', { name: 'Crash' }).click();
    await expect(timeline.region.getByText('Causes and effects are highlighted.')).toHaveCount(0);
    await expect.poll(() => timeline.getCursorDescription()).toBe('');
    await expect.poll(() => timeline.lines()).toBeGreaterThan(5);
  },
);

test(
  'lists the events in the range, and follows the playhead during playback',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('rest', 'bully', 5)).fragment);
    const timeline = new TimelinePage(conclave);
    await timeline.open();
    await timeline.button('Detail').click();
    await timeline.button('Event list').click();
    const line = timeline.list.getByRole('button').first();
    await expect(async () => {
      const { fromMs, toMs } = await timeline.window();
      expect(Math.round(toMs - fromMs)).toBe(400);
      expect(parseTimeMs((await line.textContent()) ?? '')).toBeGreaterThanOrEqual(fromMs);
    }).toPass({ timeout: 5000, intervals: [50] });
    const text = (await line.textContent()) ?? '';
    await line.click();
    await conclave.expectMs(parseTimeMs(text) * 1000);
    await expect(line).toHaveAttribute('aria-current', 'true');
    await timeline.button('Detail').click();
    await conclave.button('Play').click();
    const { fromMs } = await timeline.window();
    await expect.poll(async () => (await timeline.window()).fromMs).toBeGreaterThan(fromMs + 50);
    await conclave.pause();
    await expect
      .poll(async () => {
        const { fromMs: from, toMs } = await timeline.window();
        return ((await conclave.ms()) - from) / (toMs - from);
      })
      .toBeCloseTo(0.75, 1);
  },
);

for (const theme of ['light', 'dark'] as const) {
  test(
    `has no axe violations in the ${theme} theme, and draws in forced colors`,
    FULL,
    async ({ page }) => {
      await page.emulateMedia({ colorScheme: theme, reducedMotion: 'reduce' });
      const conclave = new ConclavePage(page);
      await conclave.open((await findMomentInClusterState('two-leaders', 'raft', 5)).fragment);
      const timeline = new TimelinePage(conclave);
      await timeline.open();
      await timeline.grid.focus();
      await page.keyboard.press('ArrowLeft');
      await page.keyboard.press('Enter');
      await timeline.button('Event list').click();
      await timeline.button('Filter and legend').click();
      const { violations } = await new AxeBuilder({ page }).include('#timeline').analyze();
      expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
      await page.emulateMedia({ forcedColors: 'active' });
      await expect.poll(() => timeline.lines()).toBeGreaterThan(20);
    },
  );
}

test.describe('a phone', () => {
  test.use({ viewport: { width: 320, height: 640 }, hasTouch: true, isMobile: true });

  test(
    'opens by touch without horizontal scrolling, and only one sheet is open at a time',
    FULL,
    async ({ page }) => {
      const conclave = new ConclavePage(page);
      await conclave.open((await findMomentInClusterState('two-leaders', 'raft', 5)).fragment);
      const timeline = new TimelinePage(conclave);
      await conclave.openTimeline();
      await expect.poll(() => timeline.lines()).toBeGreaterThan(20);
      await expect(conclave.leaderBar).toBeInViewport();
      for (const name of ['Detail', 'Election', 'Run', 'Zoom in', 'Event list']) {
        const box = await timeline.button(name).boundingBox();
        expect(box?.x ?? -1, name).toBeGreaterThanOrEqual(0);
        expect((box?.x ?? 0) + (box?.width ?? 0), name).toBeLessThanOrEqual(320);
        expect(box?.height ?? 0, name).toBeGreaterThanOrEqual(24);
      }
      const close = conclave.notices.getByRole('button', { name: 'Close' });
      if (await close.isVisible()) await close.tap();
      const { faults } = await findPageLayoutProblems(page, { ...PHONE_MIN_SIZES, caption: 15 });
      expect(faults.filter((fault) => !fault.startsWith('over'))).toEqual([]);
      const scrolls = await page.evaluate(
        () => document.documentElement.scrollWidth > document.documentElement.clientWidth,
      );
      expect(scrolls).toBe(false);
      const { y } = await conclave.getNodeCenter('n1');
      expect(y).toBeLessThan((await timeline.region.boundingBox())?.y ?? 0);
      await timeline.button('Close the timeline').tap();
      await conclave.button('Details').tap();
      await expect(conclave.details).toBeVisible();
      await expect(timeline.region).toHaveCount(0);
    },
  );
});
