/**
 * Tests the list of pending events, in which the user chooses the next event by mouse or keyboard.
 */
import type { Locator, Page } from 'playwright/test';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { DESKTOP_MIN_SIZES, findPageLayoutProblems } from '../support/layoutChecks';
import { expectUrlReplaysRun } from '../support/expectUrlReplaysRun';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

function getPendingList(page: Page): Locator {
  return page.getByRole('list', { name: 'Pending events, earliest first' });
}

function getPendingItems(page: Page): Locator {
  return getPendingList(page).getByRole('button');
}

/** Opens a run in which votes are in flight. */
async function openMidElection(page: Page): Promise<ConclavePage> {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('election', 'raft', 5)).fragment);
  return conclave;
}

/** Returns an item's label without its shortcut digit and due time. */
async function getItemLabel(line: Locator): Promise<string> {
  return line.evaluate((one) => one.querySelector('.choosing__what')?.textContent ?? '');
}

test('holds, chooses and releases events by mouse', FULL, async ({ page }) => {
  const conclave = await openMidElection(page);
  await conclave.chooseFromMenu('Choose what happens next');
  await expect(page.getByRole('heading', { name: 'What happens next?' })).toBeVisible();
  await expect(conclave.stage.locator('xpath=..').getByText('Events on hold')).toBeVisible();
  const lines = getPendingItems(page);
  const count = await lines.count();
  expect(count).toBeGreaterThan(4);
  const before = await conclave.ms();

  // Deliver a message early. Events that were scheduled before it stay pending and become overdue.
  const messages = lines.filter({ hasText: '→' });
  const late = messages.last();
  const name = await getItemLabel(late);
  await late.click();
  await expect.poll(() => conclave.ms()).toBeGreaterThan(before);
  await expect(lines.first()).toContainText('overdue');
  const at = await conclave.ms();
  expect(name).not.toBe('');
  expect(
    (await findPageLayoutProblems(page, { ...DESKTOP_MIN_SIZES, clearOfPills: false })).faults,
  ).toEqual([]);

  // An overdue event runs without advancing the time.
  const overdue = await getItemLabel(lines.first());
  await lines.first().click();
  await expect.poll(() => getItemLabel(lines.first())).not.toBe(overdue);
  expect(await conclave.ms()).toBe(at);

  await page.getByRole('button', { name: 'Disk writes', exact: true }).click();
  await expect(page.getByText('On hold: Messages, Timers')).toBeVisible();
  await conclave.details.getByRole('button', { name: 'Release all events' }).click();
  await expect(getPendingList(page)).toHaveCount(0);
  await expect(page.getByText('Events on hold')).toHaveCount(0);
  await expectUrlReplaysRun(conclave, [
    { do: 'hold' },
    { do: 'choose' },
    { do: 'choose' },
    { do: 'hold', kinds: ['messages', 'timers'] },
    { do: 'unhold' },
  ]);
});

test('holds, chooses and releases events by keyboard', FULL, async ({ page }) => {
  const conclave = await openMidElection(page);
  await page.keyboard.press('w');
  const lines = getPendingItems(page);
  await expect(lines.first(), 'the list takes the focus').toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(lines.nth(1)).toBeFocused();
  const second = await getItemLabel(lines.nth(1));
  await page.keyboard.press('Enter');
  await expect.poll(() => conclave.getUserCommands().length).toBe(2);
  await expect(lines.first(), 'and keeps it after a choice').toBeFocused();
  const third = await getItemLabel(lines.nth(2));
  expect(second).not.toBe('');
  await page.keyboard.press('3');
  await expect.poll(() => getItemLabel(lines.nth(2))).not.toBe(third);
  await expect(lines.first()).toBeFocused();
  await page.keyboard.press('w');
  await expect(getPendingList(page)).toHaveCount(0);
  await expectUrlReplaysRun(conclave, [
    { do: 'hold' },
    { do: 'choose' },
    { do: 'choose' },
    { do: 'unhold' },
  ]);
});

test('a link created during a hold opens with events still on hold', FULL, async ({ page }) => {
  const conclave = await openMidElection(page);
  await page.keyboard.press('w');
  await expect(getPendingItems(page).first()).toBeFocused();
  await page.keyboard.press('1');
  await expect
    .poll(() => conclave.getUserCommands())
    .toMatchObject([{ do: 'hold' }, { do: 'choose' }]);
  const names = await getPendingItems(page).evaluateAll((all) => all.map((one) => one.textContent));
  const { hash } = new URL(page.url());
  await conclave.openWithFullLoad(hash);
  await expect(page.getByText('Events on hold', { exact: true })).toBeVisible();
  await conclave.button('Choose').click();
  await expect(getPendingItems(page)).toHaveText(names);
  await page.keyboard.press('u');
  await expect.poll(() => conclave.getUserCommands()).toMatchObject([]);
});

test('on a phone, the list is a bottom sheet below the cluster view', FULL, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const conclave = await openMidElection(page);
  await conclave.chooseFromMenu('Choose what happens next');
  const lines = getPendingItems(page);
  await expect(lines.first()).toBeVisible();
  const panelBox = await conclave.details.boundingBox();
  for (const id of ['n1', 'n2', 'n3', 'n4', 'n5']) {
    expect((await conclave.getNodeCenter(id)).y).toBeLessThan(panelBox?.y ?? 0);
  }
  const count = await lines.count();
  expect((await lines.first().boundingBox())?.height ?? 0).toBeGreaterThanOrEqual(44);
  await lines.first().click();
  await expect
    .poll(() => conclave.getUserCommands())
    .toMatchObject([{ do: 'hold' }, { do: 'choose' }]);
  expect(count).toBeGreaterThan(4);
});
