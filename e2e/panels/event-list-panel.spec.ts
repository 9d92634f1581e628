/**
 * Tests the Events panel: mouse and keyboard use, filters, long runs and scrolling during playback.
 */
import type { Locator, Page } from 'playwright/test';
import { ConclavePage } from '../support/conclavePageObject';
import { createOneHourRunLink, seekToEndOfHour } from '../support/oneHourRunHelpers';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { expect, FULL, test } from '../support/playwrightFixtures';

async function openEvents(page: Page, fragment: string): Promise<ConclavePage> {
  const conclave = new ConclavePage(page);
  await conclave.open(fragment);
  await conclave.openPanel('Events');
  await expect(getList(page)).toBeVisible();
  return conclave;
}

function getList(page: Page): Locator {
  return page.getByRole('listbox', { name: 'Events' });
}

function getRows(page: Page): Locator {
  return getList(page).getByRole('option');
}

function getCurrentRow(page: Page): Locator {
  return getList(page).locator('[aria-current=true]');
}

async function openMidElection(page: Page): Promise<{ conclave: ConclavePage; event: number }> {
  const { fragment, event } = await findMomentInClusterState('election', 'raft', 5);
  return { conclave: await openEvents(page, fragment), event };
}

test('clicking an event seeks to it, and the current event is marked and visible', async ({
  page,
}) => {
  const { conclave } = await openMidElection(page);
  await expect(getCurrentRow(page)).toBeInViewport();
  await getRows(page).filter({ hasText: 'Crash n3' }).click();
  await conclave.expectMs(1_200_000);
  await expect(getCurrentRow(page)).toHaveText(/1,200 ms\s*Crash n3/);
  // Later events stay in the list, because they have already been simulated.
  await expect(
    getRows(page)
      .filter({ hasText: /timer fires \(election timer\)/ })
      .last(),
  ).toBeVisible();
});

test('arrows, Home and End move the selection, and only Enter seeks', async ({ page }) => {
  const { conclave, event } = await openMidElection(page);
  const box = getList(page);
  await box.focus();
  const at = await conclave.ms();
  await page.keyboard.press('Home');
  await expect(getRows(page).first()).toHaveAttribute('aria-selected', 'true');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowUp');
  const second = getRows(page).nth(1);
  await expect(second).toHaveAttribute('aria-selected', 'true');
  expect(await box.getAttribute('aria-activedescendant')).toBe(await second.getAttribute('id'));
  expect(await conclave.ms()).toBe(at);
  await page.keyboard.press('Enter');
  await expect.poll(() => conclave.getLinkInUrl()?.at?.event).toBe(2);
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  await expect.poll(() => conclave.getLinkInUrl()?.at?.event).toBe(event);
  // Using the list does not start playback.
  await conclave.expectPlaying(false);
});

test(
  'filters by node, kind, message type and text, and shows the count',
  FULL,
  async ({ page }) => {
    await openMidElection(page);
    const body = page.getByRole('tabpanel');
    await expect(page.getByText(/^[\d,]+ events$/)).toBeVisible();
    const kind = page.getByRole('combobox', { name: 'Type' });
    await kind.selectOption('Faults and actions');
    await expect(getRows(page).filter({ hasText: 'Crash n3' })).toBeVisible();
    await kind.selectOption('RequestVote');
    const count = await getRows(page).count();
    await expect(getRows(page).filter({ hasText: 'RequestVote n' })).toHaveCount(count);
    await expect(body).toContainText(/\d+ of [\d,]+ events/);

    await kind.selectOption('All types');
    await page.getByRole('combobox', { name: 'Node', exact: true }).selectOption('n3');
    await page.getByRole('searchbox', { name: 'Search events' }).fill('crash n3');
    await expect(getRows(page)).toHaveCount(1);
    await page.getByRole('searchbox', { name: 'Search events' }).fill('is down n3');
    await expect(getRows(page).first()).toContainText('recipient is down');
    await page.getByRole('searchbox', { name: 'Search events' }).fill('nothing of the kind');
    await expect(body).toContainText('No matching events.');
  },
);

test('playback does not scroll the list after the user has scrolled it', FULL, async ({ page }) => {
  const { conclave } = await openMidElection(page);
  await expect(getCurrentRow(page)).toBeInViewport();
  await getList(page).hover();
  await page.mouse.wheel(0, -100_000);
  await expect.poll(() => getList(page).evaluate((box) => box.scrollTop)).toBe(0);
  await conclave.button('Play').click();
  await expect.poll(() => conclave.ms()).toBeGreaterThan(1410);
  expect(await getList(page).evaluate((box) => box.scrollTop)).toBe(0);
  await conclave.pause();
  await conclave.button('Jump to current event').click();
  await expect(getCurrentRow(page)).toBeInViewport();
  await expect(conclave.button('Jump to current event')).toHaveCount(0);
});

test('searching a long run keeps the page responsive', FULL, async ({ page }) => {
  test.setTimeout(300_000);
  const conclave = new ConclavePage(page);
  await conclave.open(await createOneHourRunLink());
  await conclave.pause();
  await seekToEndOfHour(conclave);
  await conclave.openPanel('Events');
  const body = page.getByRole('tabpanel');
  await expect(page.getByText(/^[\d,]{7,} events$/)).toBeVisible();
  // Record long tasks during the search.
  await page.evaluate(() => {
    const seen = window as unknown as { busyMs: number[] };
    seen.busyMs = [];
    new PerformanceObserver((tasks) => {
      for (const task of tasks.getEntries()) seen.busyMs.push(task.duration);
    }).observe({ type: 'longtask' });
  });
  const fromMs = Date.now();
  await page.getByRole('searchbox', { name: 'Search events' }).fill('crash n4');
  await expect(body).toContainText(/\d+ found so far \([\d,]+ of [\d,]+ searched\)/);
  await expect(page.getByText(/^\d+ of [\d,]+ events$/)).toBeVisible({ timeout: 30_000 });
  const searchedMs = Date.now() - fromMs;
  const found = await getRows(page).count();
  expect(found).toBeGreaterThan(0);
  await expect(getRows(page).filter({ hasText: 'Crash n4' })).toHaveCount(found);
  const busyMs = await page.evaluate(() => (window as unknown as { busyMs: number[] }).busyMs);
  // The search yields after every 8 ms of work, but a task takes longer on a loaded machine.
  expect(Math.max(0, ...busyMs)).toBeLessThan(Math.max(50, searchedMs / 4));

  // The first and last events can both be selected.
  await page.getByRole('searchbox', { name: 'Search events' }).fill('');
  await getList(page).focus();
  await page.keyboard.press('Home');
  await expect(getRows(page).first()).toHaveAttribute('aria-posinset', '1');
  await page.keyboard.press('Enter');
  await expect.poll(() => conclave.getLinkInUrl()?.at?.event).toBe(1);
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  await expect(conclave.clock).toContainText('59:59.');
  await expect(getCurrentRow(page)).toBeInViewport();
});
