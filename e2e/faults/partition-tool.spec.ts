/** Tests creating a partition with the Partition tool by mouse and keyboard, and healing it. */
import type { Page } from 'playwright/test';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

/** Drags a line between the node and the cluster's center. Leaves the mouse button pressed. */
async function dragToIsolate(page: Page, conclave: ConclavePage, id: string): Promise<void> {
  const all = await Promise.all(
    (await conclave.getNodeLabels()).map((label) =>
      conclave.getNodeCenter(label.split(':')[0] ?? ''),
    ),
  );
  const center = {
    x: all.reduce((sum, { x }) => sum + x, 0) / all.length,
    y: all.reduce((sum, { y }) => sum + y, 0) / all.length,
  };
  const node = await conclave.getNodeCenter(id);
  // The line is halfway to the center, perpendicular to the radius, and long enough to cross all of
  // the node's links.
  const half = { x: (node.x + center.x) / 2, y: (node.y + center.y) / 2 };
  const away = { x: -(node.y - center.y) * 1.5, y: (node.x - center.x) * 1.5 };
  await page.mouse.move(half.x - away.x, half.y - away.y);
  await page.mouse.down();
  await page.mouse.move(half.x, half.y, { steps: 8 });
  await page.mouse.move(half.x + away.x, half.y + away.y, { steps: 8 });
}

test('a drag previews the cut and isolates the leader, which becomes stale', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const old = await conclave.leader();
  await conclave.chooseFromMenu('Draw a partition');
  await dragToIsolate(page, conclave, old);
  await expect(page.getByText('4 links, 2 groups')).toBeVisible();
  await page.mouse.up();
  await expect(conclave.button('Partition'), 'one cut turns the tool off').toBeVisible();
  await expect(conclave.leaders, 'its mandate is gone with its links').toHaveCount(0);
  await expect(conclave.node(old)).toHaveAccessibleName(/claims leadership/);
  await page.keyboard.press('n');
  expect(await conclave.leader()).not.toBe(old);
  await expect(conclave.node(old)).toHaveAccessibleName(/claims leadership/);
  await expect.poll(() => conclave.getCommands()).toMatchObject([{ do: 'partition' }]);

  await conclave.button('Heal').click();
  await expect(conclave.button('Heal')).toBeDisabled();
  await conclave.button('Play').click();
  await expect(conclave.node(old), 'it hears of the new term').toHaveAccessibleName(
    /follower.*follows n\d/,
    { timeout: 10_000 },
  );
});

test('Esc cancels a drag and the Partition tool without cutting', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const old = await conclave.leader();
  await page.keyboard.press('k');
  await expect(conclave.button('Cancel drawing')).toBeVisible();
  await dragToIsolate(page, conclave, old);
  await page.keyboard.press('Escape');
  await page.mouse.up();
  await expect(conclave.button('Partition')).toBeVisible();
  await conclave.expectLeader(old);
  await expect(conclave.button('Heal')).toBeDisabled();
});

test('Shift+digits select a group, K and Enter partition it, and H heals', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const old = await conclave.leader();
  const other = old === 'n1' ? 'n2' : 'n1';
  await page.keyboard.press(`Shift+Digit${old.slice(1)}`);
  await page.keyboard.press(`Shift+Digit${other.slice(1)}`);
  await page.keyboard.press('k');
  await expect(
    page.getByText(`Press Enter to separate ${old}, ${other} from the other nodes.`),
  ).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(conclave.leaders).toHaveCount(0);
  await page.keyboard.press('n');
  const next = await conclave.leader();
  expect([old, other]).not.toContain(next);
  await expect
    .poll(() => conclave.getCommands())
    .toMatchObject([{ do: 'partition', groups: [[old, other], ['rest']] }]);
  await page.keyboard.press('h');
  await expect(conclave.button('Heal')).toBeDisabled();
  await expect
    .poll(() => conclave.getCommands())
    .toMatchObject([{ do: 'partition' }, { do: 'heal' }]);
});

test('Alt-drag cuts links without selecting the Partition tool', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const old = await conclave.leader();
  await page.keyboard.down('Alt');
  await dragToIsolate(page, conclave, old);
  await page.mouse.up();
  await page.keyboard.up('Alt');
  await expect(conclave.leaders).toHaveCount(0);
  await expect(conclave.button('Heal')).toBeEnabled();
});

test('dragging a node moves it and cuts nothing', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const before = await conclave.getNodeCenter('n1');
  await page.mouse.move(before.x, before.y);
  await page.mouse.down();
  await page.mouse.move(before.x - 60, before.y + 90, { steps: 6 });
  await page.mouse.up();
  const after = await conclave.getNodeCenter('n1');
  expect(after.x).toBeCloseTo(before.x - 60, -0.5);
  expect(after.y).toBeCloseTo(before.y + 90, -0.5);
  await expect(conclave.toolbar('n1')).toHaveCount(0);
  await expect(conclave.leaders).toHaveCount(1);
});

test('K and Enter isolate the selected node and close its toolbar', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const old = await conclave.leader();
  await conclave.node(old).click();
  await expect(conclave.toolbar(old)).toBeVisible();
  await page.keyboard.press('k');
  await expect(
    page.getByText(`Press Enter to separate ${old} from the other nodes.`),
  ).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(conclave.leaders).toHaveCount(0);
  await expect(conclave.toolbar(old)).toHaveCount(0);
  await expect
    .poll(() => conclave.getUserCommands())
    .toMatchObject([{ do: 'partition', groups: [[old], ['rest']] }]);
});
