/**
 * Tests that an action at an earlier time changes the rest of the run, and that undo and redo
 * switch between the old and the new version.
 */
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

function getCommandNames(conclave: ConclavePage): readonly unknown[] {
  return conclave.getCommands().map((command) => command['do']);
}

test('acting in the past drops later actions with a notification, and undo restores them', async ({
  page,
}) => {
  const conclave = new ConclavePage(page);
  const rest = await findMomentInClusterState('rest', 'raft', 5);
  await conclave.open(rest.fragment);
  const first = await conclave.leader();
  const before = await conclave.getNodeLabels();

  await page.keyboard.press('c');
  await conclave.expectNoLeader();
  await page.keyboard.press('n');
  const second = await conclave.leader();
  const crashed = await conclave.getNodeLabels();
  await page.keyboard.press('c');
  await expect(conclave.leaders).toHaveCount(0);
  await expect.poll(() => getCommandNames(conclave)).toEqual(['crash', 'crash']);

  await page.keyboard.press('Home');
  await expect.poll(() => conclave.ms()).toBe(0);
  await conclave.leaderBar.focus();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Escape');
  await conclave.node('n1').focus();
  await page.keyboard.press('Enter');
  await conclave.toolbar('n1').getByRole('button', { name: 'Crash' }).press('Enter');
  await expect(conclave.node('n1')).toHaveAccessibleName('n1: crashed');
  await expect(conclave.notices).toContainText('2 later actions were undone');
  await expect.poll(() => getCommandNames(conclave)).toEqual(['crash']);

  await conclave.button('Undo').first().click();
  await expect.poll(() => getCommandNames(conclave)).toEqual(['crash', 'crash']);
  await expect(conclave.node('n1')).not.toHaveAccessibleName('n1: crashed');
  await page.keyboard.press('Control+z');
  await expect.poll(() => getCommandNames(conclave)).toEqual(['crash']);
  await expect
    .poll(() => conclave.getNodeLabels(), { message: 'just before the second crash' })
    .toEqual(crashed);
  await conclave.expectLeader(second);
  await page.keyboard.press('u');
  await expect.poll(() => getCommandNames(conclave)).toEqual([]);
  await expect
    .poll(() => conclave.getNodeLabels(), { message: 'just before the first crash' })
    .toEqual(before);
  await conclave.expectLeader(first);
  await conclave.expectMs(rest.us);

  await conclave.button('Redo').click();
  await expect.poll(() => getCommandNames(conclave)).toEqual(['crash']);
  await page.keyboard.press('Shift+u');
  await expect.poll(() => getCommandNames(conclave)).toEqual(['crash', 'crash']);
});

test('rewinding and playing again gives the same run', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const crashed = await findMomentInClusterState('election', 'raft', 5);
  await conclave.open(crashed.fragment);
  await page.keyboard.press('n');
  const leader = await conclave.leader();
  const position = await conclave.waitForUrlPosition();
  await page.keyboard.press('Home');
  await expect.poll(() => conclave.ms()).toBe(0);
  await page.keyboard.press('n');
  await page.keyboard.press('n');
  await conclave.expectLeader(leader);
  await expect.poll(() => conclave.getLinkInUrl()?.at).toEqual(position);
});

test(
  'pauses, resumes, restarts and sends a request through the node toolbar',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
    const leader = await conclave.leader();
    const runAction = async (id: string, what: string): Promise<void> => {
      await conclave.node(id).click();
      await conclave.toolbar(id).getByRole('button', { name: what, exact: true }).click();
      await expect(conclave.toolbar(id)).toHaveCount(0);
    };
    await runAction(leader, 'Send a request');
    await runAction(leader, 'Pause');
    await expect(conclave.node(leader)).toHaveAccessibleName(/, paused$/);
    await runAction(leader, 'Resume');
    await expect(conclave.node(leader)).not.toHaveAccessibleName(/, paused$/);
    await runAction(leader, 'Crash');
    await runAction(leader, 'Restart');
    // A paused run shows an action's immediate effect.
    await expect(conclave.node(leader)).toHaveAccessibleName(/follower/);
    const follower = leader === 'n1' ? 'n2' : 'n1';
    await runAction(follower, 'Force timeout');
    await expect(conclave.node(follower)).toHaveAccessibleName(/candidate/);
    await expect
      .poll(() => getCommandNames(conclave))
      .toEqual(['request', 'pause', 'resume', 'crash', 'restart', 'timeout']);
  },
);
