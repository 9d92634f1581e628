/** Tests creating a partition by mouse and keyboard, and healing it. */
import { PartitionControls } from '../support/clusterViewPageObject';
import { openRaftRun } from '../support/openRun';
import { PlaybackControls } from '../support/playbackPageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';

const LEADER = 'n3';

test('a drag previews the cut and isolates the leader, which becomes stale', async ({ page }) => {
  const conclave = await openRaftRun(page, 'rest');
  const tool = new PartitionControls(conclave);

  await test.step('Esc cancels the drag', async () => {
    await tool.startLineAround(LEADER);
    await expect(tool.preview).toBeVisible();
    await page.keyboard.press('Escape');
    await page.mouse.up();
    await expect(tool.partition).toBeVisible();
    await conclave.expectLeader(LEADER);
    await expect(tool.heal).toBeHidden();
  });

  await test.step('cut', async () => {
    await tool.startLineAround(LEADER);
    await expect(tool.preview).toContainText('Release to cut off n3');
    await page.mouse.up();
    await conclave.expectNoLeader();
    await expect(conclave.node(LEADER)).toHaveAccessibleName(/claims leadership/);
    await page.keyboard.press('n');
    expect(await conclave.leader()).not.toBe(LEADER);
    await expect(conclave.node(LEADER)).toHaveAccessibleName(/claims leadership/);
    await expect.poll(() => conclave.getCommands()).toMatchObject([{ do: 'partition' }]);
  });

  await test.step('after healing, the stale leader steps down', async () => {
    const { x, y } = await tool.findGap();
    await page.mouse.move(x, y);
    await expect(page.getByText('Click to heal the network')).toBeVisible();
    await page.mouse.click(x, y);
    await expect(tool.heal).toBeHidden();
    await new PlaybackControls(conclave).chooseSpeed('Real time');
    await conclave.play();
    await expect(conclave.node(LEADER)).toHaveAccessibleName(/follower.*follows n\d/);
  });
});

test('Shift selects a group, K cuts it off, and H heals', FULL, async ({ page }) => {
  const conclave = await openRaftRun(page, 'rest');
  const tool = new PartitionControls(conclave);
  await page.keyboard.press('Shift+Digit3');
  await conclave.node('n1').press('Shift+Enter');
  await expect(tool.prompt).toContainText('Press K to cut off n3, n1');
  await page.keyboard.press('k');
  await conclave.expectNoLeader();
  await page.keyboard.press('n');
  expect(['n3', 'n1']).not.toContain(await conclave.leader());
  await page.keyboard.press('h');
  await expect(tool.heal).toBeHidden();
  await expect
    .poll(() => conclave.getCommands())
    .toMatchObject([{ do: 'partition', groups: [['n3', 'n1'], ['rest']] }, { do: 'heal' }]);
});

test('Alt-drag cuts, and K isolates the clicked node', FULL, async ({ page }) => {
  const conclave = await openRaftRun(page, 'rest');
  const tool = new PartitionControls(conclave);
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
  await conclave.expectNoLeader();
  await expect(conclave.toolbar(LEADER)).toHaveCount(0);
  await expect
    .poll(() => conclave.getUserCommands())
    .toMatchObject([{ do: 'partition', groups: [[LEADER], ['rest']] }]);
});
