/** Tests the "Your actions" panel, where actions can be rescheduled, removed and added. */
import { ClusterView } from '../support/clusterViewPageObject';
import { ActionHistory } from '../support/faultsPageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { openRun } from '../support/openRun';
import { expect, FULL, test } from '../support/playwrightFixtures';

test('reschedules, adds and removes actions, and undoes a removal', FULL, async ({ page }) => {
  const rest = await findMomentInClusterState('rest', 'raft', 5);
  const conclave = await openRun(page, rest.fragment);
  const history = new ActionHistory(conclave);
  const getActionTimes = (): readonly unknown[] =>
    conclave.getUserCommands().map(({ atMs }) => atMs);
  const first = await conclave.leader();
  await page.keyboard.press('c');
  await conclave.expectNoLeader();
  await page.keyboard.press('n');
  await conclave.leader();
  await page.keyboard.press('d');
  await expect(history.actions).toHaveCount(1);
  await expect(history.actions).toContainText(`${first}, the leader`);
  await expect.poll(getActionTimes).toEqual([rest.us / 1000]);

  await test.step('reschedule', async () => {
    const time = history.time('The leader crashes');
    await time.fill('soon');
    await time.press('Enter');
    await expect(history.error).toContainText('such as 1500 ms');
    await expect(time).toHaveValue('soon');
    await time.fill('10');
    await time.press('Enter');
    await expect(history.actions).toContainText('No effect: there is no leader.');
    await expect(time).toHaveValue('10 ms');
    await expect(time).toBeFocused();
    await expect.poll(getActionTimes).toEqual([10]);
  });

  await test.step('add', async () => {
    await history.scheduleCrash('n2', '0.005 s');
    await expect(history.actions).toHaveCount(2);
    await expect(history.actions.first().getByText('n2 crashes')).toHaveCount(1);
    await expect.poll(getActionTimes).toEqual([5, 10]);
    await conclave.expectCrashed('n2');
  });

  await test.step('the share link reproduces the edited run', async () => {
    const position = await conclave.waitForUrlPosition();
    const nodeLabels = await conclave.getNodeLabels();
    await conclave.reopenFromUrl();
    expect(await conclave.waitForUrlPosition()).toEqual(position);
    expect(await conclave.getNodeLabels()).toEqual(nodeLabels);
  });

  await test.step('remove and undo', async () => {
    await page.keyboard.press('d');
    await history.remove('n2 crashes');
    await expect(history.actions).toHaveCount(1);
    await conclave.expectCrashed('n2', false);
    await history.undo.click();
    await expect(history.actions).toHaveCount(2);
    await conclave.expectCrashed('n2');
  });

  await test.step('reapply the actions that an earlier action discards', async () => {
    await conclave.leaderBar.press('Home');
    await expect.poll(() => conclave.ms()).toBe(0);
    await new ClusterView(conclave).crashByKeyboard('n4');
    await expect(history.actions).toHaveCount(1);
    await history.reapply.click();
    await expect(history.actions).toHaveCount(3);
    await expect.poll(getActionTimes).toEqual([0, 5, 10]);
  });
});
