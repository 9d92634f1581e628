/** Tests the "Your actions" panel, where actions can be rescheduled, removed and added. */
import { FULL, expect, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

test('reschedules, adds and removes actions, and undoes a removal', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const rest = await findMomentInClusterState('rest', 'raft', 5);
  await conclave.open(rest.fragment);
  const first = await conclave.leader();
  await page.keyboard.press('c');
  await conclave.expectNoLeader();
  await page.keyboard.press('n');
  await conclave.leader();
  await page.keyboard.press('d');

  const list = conclave.details.getByRole('listitem');
  const crash = conclave.details.getByRole('textbox', {
    name: 'Scheduled time for Crash the leader',
  });
  await expect(list).toHaveCount(1);
  await expect(list).toContainText(`${first}, the leader`);
  const getActionTimes = (): readonly unknown[] =>
    conclave.getUserCommands().map(({ atMs }) => atMs);
  await expect.poll(getActionTimes).toEqual([rest.us / 1000]);

  await crash.fill('soon');
  await crash.press('Enter');
  await expect(list.getByRole('alert')).toContainText('such as 1500 ms');
  await expect(crash).toHaveValue('soon');
  await crash.fill('10');
  await crash.press('Enter');
  await expect(list).toContainText('No effect: there is no leader.');
  await expect(crash).toHaveValue('10 ms');
  await expect(crash).toBeFocused();
  await expect.poll(getActionTimes).toEqual([10]);

  const form = conclave.details.getByRole('region', { name: 'Schedule an action' });
  await form.getByRole('combobox', { name: 'Target' }).selectOption('n2');
  await form.getByRole('textbox', { name: 'Scheduled time' }).fill('0.005 s');
  await form.getByRole('button', { name: 'Add' }).click();
  await expect(list).toHaveCount(2);
  await expect(list.first()).toContainText('n2 crashes.');
  await expect.poll(getActionTimes).toEqual([5, 10]);
  await expect(conclave.node('n2')).toHaveAccessibleName('n2: crashed');

  // The share link in the URL must reproduce the edited run.
  const position = await conclave.waitForUrlPosition();
  const nodeLabels = await conclave.getNodeLabels();
  await conclave.openWithFullLoad(new URL(page.url()).hash);
  expect(await conclave.waitForUrlPosition()).toEqual(position);
  expect(await conclave.getNodeLabels()).toEqual(nodeLabels);

  await page.keyboard.press('d');
  await conclave.button('Remove: Crash n2').click();
  await expect(list).toHaveCount(1);
  await expect(conclave.node('n2')).not.toHaveAccessibleName('n2: crashed');
  await conclave.details.getByRole('button', { name: 'Undo' }).click();
  await expect(list).toHaveCount(2);
  await expect(conclave.node('n2')).toHaveAccessibleName('n2: crashed');

  // An action added at an earlier time discards the later actions, but the user can reapply them.
  await conclave.leaderBar.focus();
  await page.keyboard.press('Home');
  await expect.poll(() => conclave.ms()).toBe(0);
  await conclave.node('n4').focus();
  await page.keyboard.press('Enter');
  await conclave.toolbar('n4').getByRole('button', { name: 'Crash' }).press('Enter');
  await expect(list).toHaveCount(1);
  await conclave.details.getByRole('button', { name: 'Reapply' }).click();
  await expect(list).toHaveCount(3);
  await expect.poll(getActionTimes).toEqual([0, 5, 10]);
});
