/**
 * Tests that an action at an earlier time changes the rest of the run, and that undo and redo
 * switch between the old and the new version.
 */
import { ClusterView } from '../support/clusterViewPageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { openRun } from '../support/openRun';
import { expect, FULL, test } from '../support/playwrightFixtures';

test(
  'acting in the past drops later actions with a notification, and undo restores them',
  FULL,
  async ({ page }) => {
    const rest = await findMomentInClusterState('rest', 'raft', 5);
    const conclave = await openRun(page, rest.fragment);
    const expectCrashesInUrl = (count: number): Promise<void> =>
      expect
        .poll(() => conclave.getCommands().map((command) => command['do']))
        .toEqual(Array.from({ length: count }, () => 'crash'));
    const first = await conclave.leader();
    const beforeFirstCrash = await conclave.getNodeLabels();
    await page.keyboard.press('c');
    await conclave.expectNoLeader();
    await page.keyboard.press('n');
    const second = await conclave.leader();
    const beforeSecondCrash = await conclave.getNodeLabels();
    await page.keyboard.press('c');
    await conclave.expectNoLeader();
    await expectCrashesInUrl(2);

    await page.keyboard.press('Home');
    await expect.poll(() => conclave.ms()).toBe(0);
    await conclave.leaderBar.press('ArrowRight');
    await page.keyboard.press('Escape');
    await new ClusterView(conclave).crashByKeyboard('n1');
    await conclave.expectCrashed('n1');
    await expect(conclave.notices).toContainText('2 later actions were undone');
    await expectCrashesInUrl(1);

    await conclave.undo.click();
    await expectCrashesInUrl(2);
    await conclave.expectCrashed('n1', false);
    await page.keyboard.press('ControlOrMeta+z');
    await expectCrashesInUrl(1);
    await expect.poll(() => conclave.getNodeLabels()).toEqual(beforeSecondCrash);
    await conclave.expectLeader(second);
    await page.keyboard.press('u');
    await expectCrashesInUrl(0);
    await expect.poll(() => conclave.getNodeLabels()).toEqual(beforeFirstCrash);
    await conclave.expectLeader(first);
    await conclave.expectMs(rest.us);

    await conclave.redo.click();
    await expectCrashesInUrl(1);
    await page.keyboard.press('Shift+u');
    await expectCrashesInUrl(2);
  },
);
