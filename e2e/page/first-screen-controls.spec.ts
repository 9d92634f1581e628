/** Tests the controls of the first screen: how many there are, the fault buttons and the menus. */
import { pageActionList, pageActionTexts } from '../../src/ui/state/actions/pageActions';
import { ComparisonPage } from '../support/comparisonPageObject';
import { dropFile } from '../support/dropFile';
import { expectDialogLoaded, FirstScreen } from '../support/firstScreenPageObject';
import { LearnPage, TeachPage } from '../support/learnPageObject';
import { LessonPage } from '../support/lessonPageObject';
import { getOverflow } from '../support/geometry';
import { openRaftRun, openRun } from '../support/openRun';
import { BreakpointsDialog } from '../support/playbackPageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { PresentationPage } from '../support/presentationPageObject';
import { ProgramEditorPage } from '../support/programEditorPageObject';
import { LAPTOP, PHONE } from '../support/screens';
import { TextAlternativePage } from '../support/textAlternativePageObject';

for (const { device, viewport, limit } of [
  { device: 'laptop', viewport: LAPTOP, limit: 29 },
  { device: 'phone', viewport: PHONE, limit: 19 },
]) {
  test(
    `at most ${limit} controls and their menus offer every action on a ${device}`,
    FULL,
    async ({ page }) => {
      await page.setViewportSize(viewport);
      const conclave = await openRun(page);
      const screen = new FirstScreen(conclave);
      await expect(conclave.title).toHaveText('Conclave: leader election');
      // Count the controls of lazy components too.
      await page.waitForLoadState('networkidle');
      await expect(page.getByRole('link', { name: '10-min intro' })).toBeInViewport({ ratio: 1 });
      const controls = await screen.listControls();
      expect(controls).toEqual(expect.arrayContaining(['Crash leader', 'Partition', 'Learn']));
      expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(limit);

      await conclave.pause();
      const labels = [...(await screen.listControls()), ...(await screen.listMenuItems())];
      await screen.partition.click();
      await expect(screen.heal).toBeVisible();
      labels.push(...(await screen.listControls()));
      for (const dialog of ['Settings', 'Share']) {
        await conclave.chooseFromMenu(dialog);
        await expectDialogLoaded(conclave);
        labels.push(...(await screen.listControls()));
        for (const tab of await conclave.dialog.getByRole('tab').allInnerTexts()) {
          await conclave.openDialogTab(tab);
          labels.push(...(await screen.listControls()));
        }
        await conclave.closeDialog();
      }
      await new LearnPage(conclave).open();
      labels.push(
        ...(await conclave.page.locator('.learn__tools a').allInnerTexts()).map(
          (text) => text.split('\n')[0]!,
        ),
      );
      await new TeachPage(conclave).open();
      labels.push(...(await screen.listControls()), ...(await screen.listMenuItems()));
      await conclave.goToPage('Simulate');
      await new PresentationPage(conclave).enterFromMenu();
      labels.push(...(await screen.listMenuItems()));
      await new PresentationPage(conclave).leave();
      const expected = pageActionList
        .filter(({ unlisted }) => unlisted !== true)
        .map(({ id }) => (id === 'toggle' ? 'Play' : (pageActionTexts[`button.${id}`] ?? id)));
      expect(expected.length).toBeGreaterThan(30);
      expect(
        expected.filter((label) => !labels.includes(label) && !labels.includes(`${label}…`)),
      ).toEqual([]);

      // The command palette's remaining entries come from the node, link and message menus, and from
      // this menu.
      await screen.openAllLinksMenu();
    },
  );

  test(`Compare and Code offer each action once on a ${device}`, FULL, async ({ page }) => {
    await page.setViewportSize(viewport);
    const conclave = await openRun(page);
    const expectOnce = async (menus: readonly string[], actions: readonly string[]) => {
      const labels = [...(await new FirstScreen(conclave).listControls())];
      for (const menu of menus) {
        await conclave.button(menu).click();
        const items = page.getByRole('menuitem').locator('[slot=label]');
        await expect(items.first()).toBeVisible();
        labels.push(...(await items.allTextContents()));
        await page.keyboard.press('Escape');
      }
      const all = [...actions, 'Share', 'Present', 'Search', 'Learn', 'Theme and messages'];
      expect(labels.filter((label) => all.includes(label)).toSorted()).toEqual(all.toSorted());
    };
    const comparison = new ComparisonPage(conclave);
    await comparison.start(null);
    await expectOnce(
      ['Compare', 'More options'],
      ['Add cluster', 'Run 100 times', 'Export slide', 'Exit comparison', 'Guarantees', 'Undo'],
    );
    await comparison.exit.click();
    await new ProgramEditorPage(page).openAssignment('ring');
    await expectOnce(['More options'], ['Settings', 'Slides']);
  });
}

test('the first screen leads to the story, whose table and end lead on', FULL, async ({ page }) => {
  await page.setViewportSize(PHONE);
  const conclave = await openRun(page);
  const lesson = new LessonPage(conclave);
  await page.getByRole('link', { name: '10-min intro' }).click();
  await lesson.goToScene('Which to choose');
  await lesson.panel.getByRole('link', { name: 'Bully' }).click();
  await expect(page).toHaveURL(/#learn=bully/);
  await page.goBack();
  await expect(lesson.title).toHaveText('Which to choose');
  await lesson.leaveScene();
  await expect(lesson.nextActivities).toHaveText([/course/, /simulator/, /orchestrator/]);
  await lesson.nextActivities.nth(1).click();
  await conclave.expectPage('Simulate');
});

test(
  'the fault buttons crash, restart, partition and heal, and say why they are disabled',
  FULL,
  async ({ page }) => {
    const conclave = await openRaftRun(page, 'rest');
    const screen = new FirstScreen(conclave);
    const first = await conclave.leader();
    await expect(screen.heal).toBeHidden();

    await screen.crashLeader.click();
    await conclave.expectCrashed(first);
    await expect(screen.crashLeader).toHaveAccessibleDescription(/no leader/);
    await screen.crashLeader.click({ force: true });
    await expect(conclave.notices).toContainText('There is no leader to crash');
    await page.keyboard.press('n');
    const second = await conclave.leader();
    await screen.restart(first).click();
    await expect(conclave.node(first)).toHaveAccessibleName(/follower/);

    await screen.partition.click();
    await expect(screen.heal, 'Partition becomes Heal').toBeFocused();
    await conclave.expectNoLeader();
    await page.keyboard.press('n');
    expect(await conclave.leader(), 'the majority elects another leader').not.toBe(second);
    await screen.heal.click();
    await expect(screen.partition).toBeEnabled();
    await expect
      .poll(() => conclave.getUserCommands().map((command) => command['do']))
      .toEqual(['crash', 'restart', 'partition', 'heal']);

    await test.step('the Breakpoints dialog is not cut off', async () => {
      const { dialog } = new BreakpointsDialog(conclave);
      await conclave.chooseFromMenu('Breakpoints and loop');
      await expect(dialog).toBeInViewport({ ratio: 1 });
      expect((await getOverflow(dialog)).x).toBe(0);
    });
  },
);

test(
  'Partition works with two nodes and with a service, but not with one node',
  FULL,
  async ({ page }) => {
    const conclave = await openRun(page);
    const { partition } = new FirstScreen(conclave);
    const { links } = new TextAlternativePage(page);
    for (const [algorithm, nodes] of [
      ['raft', 2],
      ['zookeeper', 3],
      ['ring', 5],
    ] as const) {
      await dropFile(page, { v: 2, algorithm, nodes, name: `${algorithm} ${nodes}` });
      await expect(conclave.title).toContainText(`${algorithm} ${nodes}`);
      await expect(links).not.toContainText('Partitioned');
      await partition.click();
      await expect(links).toContainText('Partitioned into 2 groups');
    }
    await dropFile(page, { v: 2, algorithm: 'raft', nodes: 1 });
    await expect(partition).toHaveAccessibleDescription(/at least two nodes/);
  },
);
