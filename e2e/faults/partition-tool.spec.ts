/** Tests creating a partition with the Partition tool by mouse and keyboard, and healing it. */
import { PartitionTool } from '../support/clusterViewPageObject';
import { openRaftRun } from '../support/openRun';
import { PlaybackControls } from '../support/playbackPageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';

const LEADER = 'n3';

test('a drag previews the cut and isolates the leader, which becomes stale', async ({ page }) => {
  const conclave = await openRaftRun(page, 'rest');
  const tool = new PartitionTool(conclave);

  await test.step('Esc cancels the drag and the tool', async () => {
    await page.keyboard.press('k');
    await expect(tool.cancel).toBeVisible();
    await expect(conclave.stage).toHaveCSS('cursor', 'crosshair');
    await tool.startLineAround(LEADER);
    await page.keyboard.press('Escape');
    await page.mouse.up();
    await expect(tool.partition).toBeVisible();
    await conclave.expectLeader(LEADER);
    await expect(tool.heal).toBeHidden();
  });

  await test.step('cut', async () => {
    await tool.select();
    await tool.startLineAround(LEADER);
    await expect(tool.preview).toContainText('4 links, 2 groups');
    await page.mouse.up();
    await expect(tool.cancel, 'one cut turns the tool off').toBeHidden();
    await conclave.expectNoLeader();
    await expect(conclave.node(LEADER)).toHaveAccessibleName(/claims leadership/);
    await page.keyboard.press('n');
    expect(await conclave.leader()).not.toBe(LEADER);
    await expect(conclave.node(LEADER)).toHaveAccessibleName(/claims leadership/);
    await expect.poll(() => conclave.getCommands()).toMatchObject([{ do: 'partition' }]);
  });

  await test.step('after healing, the stale leader steps down', async () => {
    await tool.heal.click();
    await expect(tool.heal).toBeHidden();
    await new PlaybackControls(conclave).chooseSpeed('Real time');
    await conclave.play();
    await expect(conclave.node(LEADER)).toHaveAccessibleName(/follower.*follows n\d/);
  });
});

test(
  'Shift+digits select a group, K and Enter partition it, and H heals',
  FULL,
  async ({ page }) => {
    const conclave = await openRaftRun(page, 'rest');
    const tool = new PartitionTool(conclave);
    for (const key of ['Shift+Digit3', 'Shift+Digit1', 'k']) await page.keyboard.press(key);
    await expect(tool.prompt).toContainText('Press Enter to separate n3, n1 from the other nodes.');
    await page.keyboard.press('Enter');
    await conclave.expectNoLeader();
    await page.keyboard.press('n');
    expect(['n3', 'n1']).not.toContain(await conclave.leader());
    await page.keyboard.press('h');
    await expect(tool.heal).toBeHidden();
    await expect
      .poll(() => conclave.getCommands())
      .toMatchObject([{ do: 'partition', groups: [['n3', 'n1'], ['rest']] }, { do: 'heal' }]);
  },
);

test('Alt-drag cuts without the tool, and K isolates the clicked node', FULL, async ({ page }) => {
  const conclave = await openRaftRun(page, 'rest');
  const tool = new PartitionTool(conclave);
  await page.keyboard.down('Alt');
  await tool.startLineAround(LEADER);
  await page.mouse.up();
  await page.keyboard.up('Alt');
  await conclave.expectNoLeader();
  await expect(tool.heal).toBeEnabled();
  await page.keyboard.press('u');
  await conclave.expectLeader(LEADER);
  await expect.poll(() => conclave.getUserCommands()).toEqual([]);

  await conclave.node(LEADER).click();
  await expect(conclave.toolbar(LEADER)).toBeVisible();
  await page.keyboard.press('k');
  await expect(tool.prompt).toContainText('Press Enter to separate n3 from the other nodes.');
  await page.keyboard.press('Enter');
  await conclave.expectNoLeader();
  await expect(conclave.toolbar(LEADER)).toHaveCount(0);
  await expect
    .poll(() => conclave.getUserCommands())
    .toMatchObject([{ do: 'partition', groups: [[LEADER], ['rest']] }]);
});
