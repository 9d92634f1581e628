/**
 * Tests setting the loop by keyboard, mouse and buttons, and that looping does not change the run.
 */
import { pressRepeatedly } from '../support/gestures';
import { LeaderBar } from '../support/leaderBarPageObject';
import { openRaftRun } from '../support/openRun';
import { parseFirstDisplayedTimeMs } from '../support/parseDisplayedTime';
import { BreakpointsDialog, GoToDialog, PlaybackControls } from '../support/playbackPageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { RunSetup } from '../support/settingsPageObject';

const countLaps = (times: readonly number[]): number =>
  times.filter((ms, index) => ms < (times[index - 1] ?? 0)).length;

test(
  'keys set the loop, playback repeats it, and Esc clears it without changing the run',
  FULL,
  async ({ page }) => {
    const conclave = await openRaftRun(page, 'two-leaders');
    const controls = new PlaybackControls(conclave);
    const { loopHandles } = new LeaderBar(conclave);
    const position = await conclave.waitForUrlPosition();
    const toMs = await conclave.ms();
    await page.keyboard.press(']');
    await pressRepeatedly(page, ',', 12);
    await expect.poll(() => conclave.event()).toBe(position.event - 12);
    const fromMs = await conclave.ms();
    await page.keyboard.press('[');
    await expect(loopHandles).toHaveCount(2);

    // At this speed, a lap takes only a few frames.
    await controls.chooseSpeed('Real time');
    await pressRepeatedly(page, '-', 3);
    const clock = await controls.recordClock();
    const getTimes = async (): Promise<number[]> =>
      (await clock.jsonValue()).map((text) => parseFirstDisplayedTimeMs(text) ?? NaN);
    await conclave.play();
    await expect.poll(async () => countLaps(await getTimes())).toBeGreaterThanOrEqual(2);
    const times = await getTimes();
    expect(Math.min(...times)).toBeGreaterThanOrEqual(fromMs - 0.1);
    expect(Math.max(...times)).toBeLessThanOrEqual(toMs + 0.1);

    await page.keyboard.press('Escape');
    await expect(loopHandles).toHaveCount(0);
    await expect.poll(() => conclave.ms()).toBeGreaterThan(toMs + 5);
    await conclave.pause();
    expect(conclave.getUserCommands()).toEqual([]);
    await new GoToDialog(conclave).goToEvent(position.event);
    await expect.poll(() => conclave.getLinkInUrl()?.at?.hash).toBe(position.hash);
  },
);

test('sets, moves and clears the loop by mouse', FULL, async ({ page }) => {
  const conclave = await openRaftRun(page, 'two-leaders');
  const bar = new LeaderBar(conclave);
  const loop = new BreakpointsDialog(conclave);
  const ms = await conclave.ms();

  await test.step('Shift-drag sets the loop, and its handles move it', async () => {
    await page.keyboard.down('Shift');
    await bar.dragBetween(400, 700);
    await page.keyboard.up('Shift');
    await loop.open();
    const { fromMs, toMs } = await loop.getLoop();
    expect(Math.abs(fromMs - 400)).toBeLessThan(4);
    expect(Math.abs(toMs - 700)).toBeLessThan(4);
    await bar.dragLoopEnd(-25);
    await expect.poll(async () => (await loop.getLoop()).toMs).toBeLessThan(toMs - 60);
    expect(await conclave.ms(), 'the playhead stays').toBe(ms);
  });

  await test.step('playback enters the loop, and the dialog clears it', async () => {
    await conclave.play();
    await expect.poll(() => conclave.ms()).toBeLessThan((await loop.getLoop()).toMs);
    await loop.clearLoop.click();
    await expect(bar.loopHandles).toHaveCount(0);
    await conclave.pause();
  });

  await test.step("the dialog's buttons set the loop", async () => {
    await loop.setLoopEnd.click();
    await conclave.chooseFromMenu('Previous fault or leader');
    await loop.setLoopStart.click();
    await expect(loop.loopStatus).toHaveText(/^Playback loops from [\d,.]+ ms to [\d,.]+ ms\.$/);
    await conclave.closeDialog();
  });

  await test.step('a new run clears the loop', async () => {
    await expect(bar.loopHandles).toHaveCount(2);
    await new RunSetup(conclave).restartWithNewSeed();
    await expect(bar.loopHandles).toHaveCount(0);
  });
});
