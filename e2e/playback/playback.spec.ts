/** Tests playback: play and pause, stepping, key events and scrubbing the leader bar. */
import AxeBuilder from '@axe-core/playwright';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

test('Space starts and stops the clock', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  const from = await conclave.ms();
  await expect.poll(() => conclave.ms()).toBeGreaterThan(from);
  await page.keyboard.press('Space');
  await conclave.expectPlaying(false);
  const at = await conclave.ms();
  const position = await conclave.waitForUrlPosition();
  expect(await conclave.ms(), 'a second later').toBe(at);
  await page.keyboard.press('Space');
  await expect.poll(() => conclave.ms()).toBeGreaterThan(at);
  expect(position.event).toBeGreaterThan(0);
});

test('stepping back and forward returns to the same event and caption', async ({ page }) => {
  const conclave = new ConclavePage(page);
  const election = await findMomentInClusterState('election', 'raft', 5);
  await conclave.open(election.fragment);
  await conclave.expectMs(election.us);
  const nodeLabels = await conclave.getNodeLabels();
  const caption = await conclave.caption.textContent();
  const back = await findFirstMatchingMoment(
    election.scenario,
    ({ events }) => events === election.event - 3,
  );
  for (let i = 0; i < 3; i += 1) await page.keyboard.press(',');
  await conclave.expectMs(back.us);
  await expect(conclave.caption).not.toHaveText(caption ?? '');
  await expect.poll(() => conclave.getLinkInUrl()?.at?.event).toBe(back.event);
  expect(conclave.getLinkInUrl()?.at?.hash).toBe(back.hash);
  for (let i = 0; i < 3; i += 1) await conclave.button('Next event').click();
  await conclave.expectMs(election.us);
  expect(await conclave.getNodeLabels()).toEqual(nodeLabels);
  await expect(conclave.caption).toHaveText(caption ?? '');
  await expect.poll(() => conclave.getLinkInUrl()?.at?.hash).toBe(election.hash);
});

test('steps forward and back through the key events after a crash', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await page.keyboard.press('c');
  await conclave.pause();
  const at = await conclave.ms();
  await conclave.button('Next key event').click();
  await expect.poll(() => conclave.ms()).toBeGreaterThan(at);
  const keyEventMs = await conclave.ms();
  await page.keyboard.press('Shift+ArrowRight');
  await expect.poll(() => conclave.ms()).toBeGreaterThan(keyEventMs);
  await page.keyboard.press('Shift+ArrowLeft');
  await expect.poll(() => conclave.ms()).toBe(keyEventMs);
  await conclave.button('Previous key event').click();
  await expect.poll(() => conclave.ms()).toBeLessThan(keyEventMs);
});

test('scrubs the leader bar by mouse and by keyboard', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await page.keyboard.press('c');
  await conclave.expectNoLeader();
  await page.keyboard.press('n');
  const leader = await conclave.leader();
  const newest = await conclave.ms();
  await expect(conclave.leaderBar).toHaveAttribute(
    'aria-valuetext',
    new RegExp(`${leader} is the leader$`),
  );

  const box = await conclave.leaderBar.boundingBox();
  if (box === null) throw new Error('no strip');
  const spanMs = Number(await conclave.leaderBar.getAttribute('aria-valuemax'));
  const y = box.y + 14;
  await page.mouse.move(box.x + (newest / spanMs) * box.width, y);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width * 0.05, y, { steps: 5 });
  await page.mouse.up();
  await expect.poll(() => conclave.ms()).toBeLessThan(spanMs * 0.06);
  await conclave.expectPlaying(false);
  await expect(conclave.leaderBar).toHaveAttribute('aria-valuetext', /no leader$/);

  await conclave.leaderBar.focus();
  await page.keyboard.press('Home');
  await expect.poll(() => conclave.ms()).toBe(0);
  await page.keyboard.press('PageUp');
  await expect.poll(() => conclave.ms()).toBeCloseTo(spanMs / 20, 0);
  await page.keyboard.press('ArrowRight');
  await expect.poll(() => conclave.ms()).toBeCloseTo(spanMs / 20 + spanMs / 200, 0);
  await page.keyboard.press('End');
  await expect.poll(() => conclave.ms()).toBeGreaterThanOrEqual(newest);
  await conclave.expectLeader(leader);
});

test('the speed can be set manually and reset to Auto', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await expect(conclave.speed).toHaveText('Speed: Automatic');
  await conclave.speed.click();
  await conclave.menuItem('Real time').click();
  await expect(conclave.speed).toHaveText('Speed: Real time');
  await page.keyboard.press('+');
  await expect(conclave.speed).toHaveText('Speed: 2× faster');
  await page.keyboard.press('-');
  await conclave.speed.click();
  await conclave.menuItem('Slower').click();
  await expect(conclave.speed).toHaveText('Speed: 2× slower');
  await page.keyboard.press('0');
  await expect(conclave.speed).toHaveText('Speed: Automatic');
});

test(
  'shows the Auto speed while paused, and its reason only during playback',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const pace = page.getByRole('group', { name: 'Speed' });
    await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
    await expect(pace).toContainText(/20× slower$/);
    await conclave.button('Play').click();
    await expect(conclave.button('Pause')).toBeVisible();
    await expect(pace).toContainText(/20× slower$/);
    await conclave.openWithFullLoad(
      (await findMomentInClusterState('election', 'raft', 5)).fragment,
    );
    await expect(pace).toContainText(/130× slower$/);
    await conclave.button('Play').click();
    await expect(pace).toContainText(/slower\s*slow/);
  },
);

test('labels the de-emphasized heartbeats on request', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const rest = await findMomentInClusterState('rest', 'raft', 5);
  await conclave.open(rest.fragment);
  const labels = conclave.stage.getByText(/^(AE|AppendEntries)/).locator('visible=true');
  await expect(labels).toHaveCount(0);
  await conclave.chooseFromMenu('Label every message');
  await expect(labels.first()).toBeVisible();
});

test('shows the time and event count, and jumps to a typed event or time', async ({ page }) => {
  const conclave = new ConclavePage(page);
  const election = await findMomentInClusterState('election', 'raft', 5);
  await conclave.open(election.fragment);
  await expect(conclave.events).toHaveText(`event ${election.event}`);
  await expect(conclave.clock).toHaveText(/Simulated time.* ms/);
  await conclave.chooseFromMenu('Go to an event or time');
  const dialog = page.getByRole('dialog', { name: 'Go to' });
  const event = dialog.getByRole('textbox', { name: 'Event' });
  await expect(event).toBeFocused();
  await expect(event).toHaveValue(String(election.event));
  await event.fill('100');
  await page.keyboard.press('Enter');
  await expect(dialog).toHaveCount(0);
  await expect(conclave.events).toHaveText('event 100');
  await expect(conclave.button('More options')).toBeFocused();
  await expect.poll(() => conclave.getLinkInUrl()?.at?.event).toBe(100);

  await page.keyboard.press('g');
  await dialog.getByRole('textbox', { name: 'Time' }).fill('soon');
  await dialog.getByRole('button', { name: 'Go to this time' }).click();
  await expect(dialog.getByRole('alert')).toContainText('Enter a time from 0 to');
  await dialog.getByRole('textbox', { name: 'Time' }).fill('2,5 s');
  await page.keyboard.press('Enter');
  await expect(dialog.getByRole('alert')).toContainText('“2,5 s” could mean 2.5 or 25.');
  await dialog.getByRole('textbox', { name: 'Time' }).fill('2.5 s');
  await page.keyboard.press('Enter');
  await conclave.expectMs(2_500_000);
});

test(
  'the full legend explains the leader bar’s markers and restores focus on close',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open();
    const opener = conclave.button('Full legend');
    await opener.click();
    const dialog = page.getByRole('dialog', { name: 'Full legend' });
    for (const label of ['no leader', 'a node crashed', 'believes it is the leader, but is not']) {
      await expect(dialog.locator('.strip-key').getByText(label)).toBeVisible();
    }
    const { violations } = await new AxeBuilder({ page }).include('[role=dialog]').analyze();
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(opener).toBeFocused();
  },
);

test("the leader bar's accessible text distinguishes the leader from a paused stale leader", async ({
  page,
}) => {
  const { fragment } = await findFirstMatchingMoment(
    {
      v: 2,
      algorithm: 'raft',
      nodes: 5,
      seed: '7',
      initial: { leader: 'n1' },
      commands: [{ atMs: 500, do: 'pause', node: 'n1' }],
    },
    ({ world }) => world.leaderships.length === 2,
  );
  const conclave = new ConclavePage(page);
  await conclave.open(fragment);
  await expect(conclave.leaderBar).toHaveAttribute(
    'aria-valuetext',
    /ms, n[2-5] is the leader \(stale: n1\)$/,
  );
});
