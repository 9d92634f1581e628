/**
 * Tests the Events panel: mouse and keyboard use, filters, long runs and scrolling during playback.
 */
import type { Locator, Page } from 'playwright/test';
import { Conclave } from './support/conclave';
import { hourLink, toTheEnd } from './support/hour';
import { stateOf } from './support/states';
import { expect, SLOW, test } from './support/test';

async function openEvents(page: Page, fragment: string): Promise<Conclave> {
  const conclave = new Conclave(page);
  await conclave.open(fragment);
  await conclave.button('Why').click();
  await page.getByRole('tab', { name: 'Events' }).click();
  await expect(list(page)).toBeVisible();
  return conclave;
}

function list(page: Page): Locator {
  return page.getByRole('listbox', { name: 'Events' });
}

function lines(page: Page): Locator {
  return list(page).getByRole('option');
}

function current(page: Page): Locator {
  return list(page).locator('[aria-current=true]');
}

async function inElection(page: Page): Promise<{ conclave: Conclave; event: number }> {
  const { fragment, event } = await stateOf('election', 'raft', 5);
  return { conclave: await openEvents(page, fragment), event };
}

test("clicking an event seeks to it, and the current event is marked and visible", async ({ page }) => {
  const { conclave } = await inElection(page);
  await expect(current(page)).toBeInViewport();
  await lines(page).filter({ hasText: 'Crash n3' }).click();
  await conclave.expectMs(1_200_000);
  await expect(current(page)).toHaveText(/1,200 ms\s*Crash n3/);
  // Later events stay in the list, because they have already been simulated.
  await expect(
    lines(page)
      .filter({ hasText: /timer fires \(election timer\)/ })
      .last(),
  ).toBeVisible();
});

test("arrows, Home and End move the selection, and only Enter seeks", async ({
  page,
}) => {
  const { conclave, event } = await inElection(page);
  const box = list(page);
  await box.focus();
  const at = await conclave.ms();
  await page.keyboard.press('Home');
  await expect(lines(page).first()).toHaveAttribute('aria-selected', 'true');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowUp');
  const second = lines(page).nth(1);
  await expect(second).toHaveAttribute('aria-selected', 'true');
  expect(await box.getAttribute('aria-activedescendant')).toBe(await second.getAttribute('id'));
  expect(await conclave.ms()).toBe(at);
  await page.keyboard.press('Enter');
  await expect.poll(() => conclave.address()?.at?.event).toBe(2);
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  await expect.poll(() => conclave.address()?.at?.event).toBe(event);
  // Using the list does not start playback.
  await conclave.expectPlaying(false);
});

test(
  "filters by node, kind, message type and text, and shows the count",
  SLOW,
  async ({ page }) => {
    await inElection(page);
    const body = page.getByRole('tabpanel');
    await expect(page.getByText(/^[\d,]+ events$/)).toBeVisible();
    const kind = page.getByRole('combobox', { name: 'Type' });
    await kind.selectOption('Faults and actions');
    await expect(lines(page).filter({ hasText: 'Crash n3' })).toBeVisible();
    await kind.selectOption('RequestVote');
    const count = await lines(page).count();
    await expect(lines(page).filter({ hasText: 'RequestVote n' })).toHaveCount(count);
    await expect(body).toContainText(/\d+ of [\d,]+ events/);

    await kind.selectOption('All types');
    await page.getByRole('combobox', { name: 'Node', exact: true }).selectOption('n3');
    await page.getByRole('searchbox', { name: 'Search events' }).fill('crash n3');
    await expect(lines(page)).toHaveCount(1);
    await page.getByRole('searchbox', { name: 'Search events' }).fill('is down n3');
    await expect(lines(page).first()).toContainText('recipient is down');
    await page.getByRole('searchbox', { name: 'Search events' }).fill('nothing of the kind');
    await expect(body).toContainText('No matching events.');
  },
);

test("playback does not scroll the list after the user has scrolled it", SLOW, async ({ page }) => {
  const { conclave } = await inElection(page);
  await expect(current(page)).toBeInViewport();
  await list(page).hover();
  await page.mouse.wheel(0, -100_000);
  await expect.poll(() => list(page).evaluate((box) => box.scrollTop)).toBe(0);
  await conclave.button('Play').click();
  await expect.poll(() => conclave.ms()).toBeGreaterThan(1410);
  expect(await list(page).evaluate((box) => box.scrollTop)).toBe(0);
  await conclave.pause();
  await conclave.button('Jump to current event').click();
  await expect(current(page)).toBeInViewport();
  await expect(conclave.button('Jump to current event')).toHaveCount(0);
});

test("searching a long run keeps the page responsive", SLOW, async ({ page }) => {
  test.setTimeout(300_000);
  const conclave = new Conclave(page);
  await conclave.open(await hourLink());
  await conclave.pause();
  await toTheEnd(conclave);
  await conclave.button('Why').click();
  await page.getByRole('tab', { name: 'Events' }).click();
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
  const found = await lines(page).count();
  expect(found).toBeGreaterThan(0);
  await expect(lines(page).filter({ hasText: 'Crash n4' })).toHaveCount(found);
  const busyMs = await page.evaluate(() => (window as unknown as { busyMs: number[] }).busyMs);
  // A slice is 8 ms of work, but takes longer on a loaded machine.
  expect(Math.max(0, ...busyMs)).toBeLessThan(Math.max(50, searchedMs / 4));

  // The first and last events can both be selected.
  await page.getByRole('searchbox', { name: 'Search events' }).fill('');
  await list(page).focus();
  await page.keyboard.press('Home');
  await expect(lines(page).first()).toHaveAttribute('aria-posinset', '1');
  await page.keyboard.press('Enter');
  await expect.poll(() => conclave.address()?.at?.event).toBe(1);
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  await expect(conclave.clock).toContainText('3,599,');
  await expect(current(page)).toBeInViewport();
});
