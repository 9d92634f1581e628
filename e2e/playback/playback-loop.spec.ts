/**
 * Tests setting the loop by keyboard, mouse and buttons, and that looping does not change the run.
 */
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { TimelinePage } from '../support/timelinePageObject';

/**
 * Waits until playback has looped `laps` times. Returns the earliest and latest simulated time
 * shown.
 */
async function watchLoop(
  conclave: ConclavePage,
  laps: number,
): Promise<{ from: number; to: number }> {
  let [from, to, wraps, last] = [Infinity, 0, 0, -1];
  await expect(async () => {
    const ms = await conclave.ms();
    if (ms < last) wraps += 1;
    last = ms;
    from = Math.min(from, ms);
    to = Math.max(to, ms);
    expect(wraps).toBeGreaterThanOrEqual(laps);
  }).toPass({ timeout: 15_000, intervals: [30] });
  return { from, to };
}

test(
  'keys set the loop, playback repeats it, and Esc clears it without changing the run',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const { fragment, us } = await findMomentInClusterState('two-leaders', 'raft', 5);
    await conclave.open(fragment);
    const position = await conclave.waitForUrlPosition();
    await page.keyboard.press(']');
    for (let step = 0; step < 12; step++) await page.keyboard.press(',');
    await expect.poll(() => conclave.event()).toBe(position.event - 12);
    const fromMs = await conclave.ms();
    await page.keyboard.press('[');
    await expect(page.locator('[data-loop]')).toHaveCount(2);
    await page.keyboard.press('Space');
    const { from, to } = await watchLoop(conclave, 2);
    expect(from).toBeGreaterThanOrEqual(fromMs - 0.1);
    expect(to).toBeLessThanOrEqual(us / 1000 + 0.1);
    await page.keyboard.press('Escape');
    await expect(page.locator('[data-loop]')).toHaveCount(0);
    await expect.poll(() => conclave.ms()).toBeGreaterThan(us / 1000 + 5);
    await conclave.pause();
    // Looping must not add user actions or change the trace hash at a given event.
    expect(conclave.getUserCommands()).toEqual([]);
    await conclave.chooseFromMenu('Go to an event or time');
    await page.getByRole('textbox', { name: 'Event' }).fill(String(position.event));
    await page.keyboard.press('Enter');
    await expect.poll(() => conclave.getLinkInUrl()?.at?.hash).toBe(position.hash);
  },
);

test(
  'Shift-drag sets the loop, its handles move it and the dialog clears it',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('two-leaders', 'raft', 5)).fragment);
    const box = await conclave.leaderBar.boundingBox();
    if (box === null) throw new Error('no strip');
    const spanMs = Number(await conclave.leaderBar.getAttribute('aria-valuemax'));
    const timeToX = (ms: number): number => box.x + (ms / spanMs) * box.width;
    const was = await conclave.ms();
    await page.keyboard.down('Shift');
    await page.mouse.move(timeToX(400), box.y + 18);
    await page.mouse.down();
    await page.mouse.move(timeToX(700), box.y + 18, { steps: 4 });
    await page.mouse.up();
    await page.keyboard.up('Shift');
    expect(await conclave.ms()).toBe(was);

    await page.keyboard.press('b');
    const dialog = page.getByRole('dialog', { name: 'Breakpoints and loop' });
    const status = dialog.getByRole('status');
    const readLoopBounds = async (): Promise<readonly number[]> =>
      ((await status.textContent()) ?? '').match(/[\d,.]+(?= ms)/g)?.map((one) => Number(one)) ??
      [];
    const [from = 0, to = 0] = await readLoopBounds();
    expect(Math.abs(from - 400)).toBeLessThan(4);
    expect(Math.abs(to - 700)).toBeLessThan(4);

    const handle = await page.locator('[data-loop=B] rect').boundingBox();
    if (handle === null) throw new Error('no B');
    await page.mouse.move(handle.x + 9, handle.y + 9);
    await page.mouse.down();
    await page.mouse.move(handle.x + 9 - 60, handle.y + 9, { steps: 4 });
    await page.mouse.up();
    await expect.poll(async () => (await readLoopBounds())[1] ?? 0).toBeLessThan(to - 60);
    expect(await conclave.ms()).toBe(was);

    await conclave.button('Play').click();
    const [, end = 0] = await readLoopBounds();
    await expect.poll(() => conclave.ms()).toBeLessThan(end);
    await dialog.getByRole('button', { name: 'Clear loop' }).click();
    await expect(page.locator('[data-loop]')).toHaveCount(0);
  },
);

test('the timeline shows the loop, and a new run clears it', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  await page.keyboard.press('b');
  const dialog = page.getByRole('dialog', { name: 'Breakpoints and loop' });
  await dialog.getByRole('button', { name: 'Set end' }).click();
  await conclave.button('Previous key event').click();
  await dialog.getByRole('button', { name: 'Set start' }).click();
  await expect(dialog.getByRole('status')).toHaveText(
    /^Playback loops from [\d,.]+ ms to [\d,.]+ ms\.$/,
  );
  await dialog.getByRole('button', { name: 'Close' }).click();
  const timeline = new TimelinePage(conclave);
  await timeline.open();
  await timeline.button('Run').click();
  await expect.poll(() => timeline.loop()).toBe('AB');
  await conclave.chooseFromMenu('New seed');
  await expect.poll(() => timeline.loop()).toBe('');
  await expect(page.locator('[data-loop]')).toHaveCount(0);
});
