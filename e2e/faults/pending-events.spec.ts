/**
 * Tests the list of pending events, in which the user chooses the next event by mouse or keyboard.
 */
import { expectUrlReplaysRun } from '../support/expectUrlReplaysRun';
import { PendingEvents } from '../support/faultsPageObject';
import { getBox } from '../support/geometry';
import { DESKTOP_MIN_SIZES, findPageLayoutProblems } from '../support/layoutChecks';
import { openRaftRun } from '../support/openRun';
import { expect, FULL, test } from '../support/playwrightFixtures';

const HOLD_AND_CHOOSE = [{ do: 'hold' }, { do: 'choose' }];

test('holds, chooses and releases events by mouse', FULL, async ({ page }) => {
  const conclave = await openRaftRun(page, 'election');
  const pending = new PendingEvents(conclave);
  await pending.open();
  await expect(pending.heading).toBeVisible();
  await expect(pending.banner).toBeVisible();
  expect(await pending.items.count()).toBeGreaterThan(4);

  await test.step('delivering a message early makes the events before it overdue', async () => {
    const before = await conclave.ms();
    await pending.messages.last().click();
    await expect.poll(() => conclave.ms()).toBeGreaterThan(before);
    await expect(pending.items.first()).toContainText('overdue');
    const sizes = { ...DESKTOP_MIN_SIZES, clearOfPills: false };
    expect((await findPageLayoutProblems(page, sizes)).faults).toEqual([]);
  });

  await test.step('an overdue event runs without advancing the time', async () => {
    const [ms, overdue] = [await conclave.ms(), await pending.getLabel(0)];
    expect(overdue).not.toBe('');
    await pending.items.first().click();
    await expect.poll(() => pending.getLabel(0)).not.toBe(overdue);
    expect(await conclave.ms()).toBe(ms);
  });

  await pending.holdDiskWrites.click();
  await expect(pending.heldKinds).toContainText('On hold: Messages, Timers');
  await pending.releaseAll.click();
  await expect(pending.list).toHaveCount(0);
  await expect(pending.banner).toHaveCount(0);
  await expectUrlReplaysRun(conclave, [
    ...HOLD_AND_CHOOSE,
    { do: 'choose' },
    { do: 'hold', kinds: ['messages', 'timers'] },
    { do: 'unhold' },
  ]);
});

test('holds, chooses and releases events by keyboard', FULL, async ({ page }) => {
  const conclave = await openRaftRun(page, 'election');
  const pending = new PendingEvents(conclave);
  await page.keyboard.press('w');
  await expect(pending.items.first(), 'the list takes the focus').toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(pending.items.nth(1)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect.poll(() => conclave.getUserCommands()).toMatchObject(HOLD_AND_CHOOSE);
  await expect(pending.items.first(), 'the list keeps the focus after a choice').toBeFocused();
  const third = await pending.getLabel(2);
  expect(third).not.toBe('');
  await page.keyboard.press('3');
  await expect.poll(() => pending.getLabel(2)).not.toBe(third);
  await expect(pending.items.first()).toBeFocused();
  await page.keyboard.press('w');
  await expect(pending.list).toHaveCount(0);
  await expectUrlReplaysRun(conclave, [...HOLD_AND_CHOOSE, { do: 'choose' }, { do: 'unhold' }]);
});

test('a link created during a hold opens with events still on hold', FULL, async ({ page }) => {
  const conclave = await openRaftRun(page, 'election');
  const pending = new PendingEvents(conclave);
  await page.keyboard.press('w');
  await expect(pending.items.first()).toBeFocused();
  await page.keyboard.press('1');
  await expect.poll(() => conclave.getUserCommands()).toMatchObject(HOLD_AND_CHOOSE);
  const texts = await pending.items.allTextContents();
  await conclave.reopenFromUrl();
  await expect(pending.banner).toBeVisible();
  await pending.choose.click();
  await expect(pending.items).toHaveText(texts);
  await page.keyboard.press('u');
  await expect.poll(() => conclave.getUserCommands()).toMatchObject([]);
});

test('on a phone, the list is a bottom sheet below the cluster view', FULL, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const conclave = await openRaftRun(page, 'election');
  const pending = new PendingEvents(conclave);
  await pending.open();
  await expect(pending.items.first()).toBeVisible();
  expect(await pending.items.count()).toBeGreaterThan(4);
  const sheet = await getBox(conclave.details);
  for (const id of ['n1', 'n2', 'n3', 'n4', 'n5']) {
    await expect.poll(async () => (await conclave.getNodeCenter(id)).y).toBeLessThan(sheet.y);
  }
  expect((await getBox(pending.items.first())).height).toBeGreaterThanOrEqual(44);
  await pending.items.first().click();
  await expect.poll(() => conclave.getUserCommands()).toMatchObject(HOLD_AND_CHOOSE);
});
