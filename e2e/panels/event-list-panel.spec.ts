/**
 * Tests the Events panel: mouse and keyboard use, filters and scrolling during playback. Searching a
 * long run is tested in playback/long-runs.spec.ts.
 */
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { openRaftRun, openRun } from '../support/openRun';
import { EventsPanel } from '../support/panelPageObjects';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { chooseOption } from '../support/select';

test('seeks to an event by keyboard and by mouse, and filters the list', FULL, async ({ page }) => {
  const { fragment, event } = await findMomentInClusterState('election', 'raft', 5);
  const conclave = await openRun(page, fragment);
  const events = await new EventsPanel(conclave).open();
  await expect(events.currentRow).toBeInViewport();

  await test.step('arrows, Home and End move the cursor, and only Enter seeks', async () => {
    const ms = await conclave.ms();
    await events.list.press('Home');
    await events.expectCursorAt(1);
    for (const key of ['ArrowDown', 'ArrowDown', 'ArrowUp']) await page.keyboard.press(key);
    await events.expectCursorAt(2);
    expect(await conclave.ms()).toBe(ms);
    await page.keyboard.press('Enter');
    await conclave.expectEventInUrl(2);
    await page.keyboard.press('End');
    await page.keyboard.press('Enter');
    await conclave.expectEventInUrl(event);
    await conclave.expectPlaying(false);
  });

  await test.step('a click seeks, and later events stay in the list', async () => {
    await events.rowsWith('n3 crashes').click();
    await conclave.expectMs(1_200_000);
    await conclave.expectNoLeader();
    await expect(events.currentRow).toHaveText(/1,200 ms\s*n3 crashes/);
    await expect(events.rowsWith(/timer fires \(election timer\)/).last()).toBeVisible();
  });

  await test.step('filter by kind and by message type', async () => {
    await expect(events.count).toHaveText(/^[\d,]+ events$/);
    await chooseOption(events.type, 'Faults and actions');
    await expect(events.rowsWith('n3 crashes')).toBeVisible();
    await chooseOption(events.type, 'RequestVote');
    await expect(events.rows.first()).toContainText('RequestVote n');
    await expect(events.rowsWith('RequestVote n')).toHaveCount(await events.rows.count());
    await expect(events.count).toHaveText(/^\d+ of [\d,]+ events$/);
    await chooseOption(events.type, 'All types');
  });

  await test.step('filter by node and text', async () => {
    await chooseOption(events.node, 'n3');
    await events.search.fill('crash n3');
    await expect(events.rows).toHaveCount(1);
    await events.search.fill('is down n3');
    await expect(events.rows.first()).toContainText('recipient is down');
    await events.search.fill('nothing of the kind');
    await expect(events.body).toContainText('No matching events.');
  });
});

test('playback does not scroll the list after the user has scrolled it', FULL, async ({ page }) => {
  const conclave = await openRaftRun(page, 'election');
  const events = await new EventsPanel(conclave).open();
  await expect(events.currentRow).toBeInViewport();
  await events.list.hover();
  await page.mouse.wheel(0, -100_000);
  await expect.poll(() => events.getScrollTop()).toBe(0);
  await conclave.play();
  await expect.poll(() => conclave.ms()).toBeGreaterThan(1410);
  expect(await events.getScrollTop()).toBe(0);
  await conclave.pause();
  await events.jumpToCurrent.click();
  await expect(events.currentRow).toBeInViewport();
  await expect(events.jumpToCurrent).toHaveCount(0);
});
