/**
 * Tests presentation mode: what is shown, how it is controlled and that it does not affect the run.
 */
import type { Page } from 'playwright/test';
import { expect, FULL, tagFullUnless, test } from '../support/playwrightFixtures';
import { getAlgorithmPicker } from '../support/algorithmPicker';
import { ConclavePage } from '../support/conclavePageObject';
import { DESKTOP_MIN_SIZES, findPageLayoutProblems } from '../support/layoutChecks';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

const PRESENTATION_SIZES = { ...DESKTOP_MIN_SIZES, names: 28, pills: 22, caption: 36 };

async function enterPresentationMode(page: Page): Promise<void> {
  await page.keyboard.press('f');
  await expect(page.getByRole('toolbar', { name: 'Presentation mode' })).toBeVisible();
}

for (const [width, height] of [
  [1280, 800],
  [1920, 1080],
] as const) {
  for (const colorScheme of ['light', 'dark'] as const) {
    test(
      `text is large enough for a classroom at ${width}x${height}, ${colorScheme}`,
      FULL,
      async ({ page }) => {
        await page.setViewportSize({ width, height });
        await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
        const conclave = new ConclavePage(page);
        for (const [nodes, state] of [
          [5, 'election'],
          [5, 'partitioned'],
          [9, 'rest'],
          [25, 'rest'],
        ] as const) {
          await conclave.openWithFullLoad(
            (await findMomentInClusterState(state, 'raft', nodes)).fragment,
          );
          await enterPresentationMode(page);
          const { faults, names, pills } = await findPageLayoutProblems(
            page,
            nodes > 9 ? { ...PRESENTATION_SIZES, names: 20 } : PRESENTATION_SIZES,
          );
          expect.soft(faults, `${nodes} nodes, ${state}`).toEqual([]);
          if (nodes <= 9) expect(names).toBeGreaterThanOrEqual(nodes);
          if (state === 'election') expect(pills, 'messages have their words').toBeGreaterThan(1);
          await page.keyboard.press('Escape');
        }
      },
    );
  }
}

const getMessageLabels = (page: Page) =>
  page.locator('[data-mark="pill"]:visible text').allTextContents();

/**
 * Distinguishes a full message label from an abbreviation such as RVR, which has at most three
 * letters.
 */
const isFullLabel = (text: string): boolean => text.length > 3;

for (const [width, height, nodes, minShare] of [
  [1280, 800, 5, 1],
  [1920, 1080, 5, 1],
] as const) {
  test(
    `messages have full labels at ${width}x${height} with ${nodes} nodes`,
    tagFullUnless(width === 1280),
    async ({ page }) => {
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ reducedMotion: 'reduce' });
      const conclave = new ConclavePage(page);
      await conclave.openWithFullLoad(
        (await findMomentInClusterState('election', 'raft', nodes)).fragment,
      );
      await enterPresentationMode(page);
      await expect.poll(async () => (await getMessageLabels(page)).some(isFullLabel)).toBe(true);
      const texts = await getMessageLabels(page);
      expect(texts.length, 'pills, not dots').toBeGreaterThan(3);
      const share = texts.filter(isFullLabel).length / texts.length;
      expect(share, texts.join(', ')).toBeGreaterThanOrEqual(minShare);
    },
  );
}

test(
  'with 9 nodes, all messages use the same label style and none is a dot',
  FULL,
  async ({ page }) => {
    await page.setViewportSize({ width: 1920, height: 1080 });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const conclave = new ConclavePage(page);
    await conclave.openWithFullLoad(
      (await findMomentInClusterState('election', 'raft', 9)).fragment,
    );
    await enterPresentationMode(page);
    await expect.poll(async () => (await getMessageLabels(page)).length).toBeGreaterThan(3);
    const texts = await getMessageLabels(page);
    expect(new Set(texts.map(isFullLabel)).size, texts.join(', ')).toBe(1);
  },
);

test('shows only the cluster view, legend, caption and leader bar until Esc or F exits', async ({
  page,
}) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  await conclave.chooseFromMenu('Present');
  await expect(page.getByRole('toolbar', { name: 'Presentation mode' })).toBeVisible();
  await expect(getAlgorithmPicker(page)).toBeHidden();
  await expect(conclave.button('Partition')).toBeHidden();
  await expect(conclave.nodes).toHaveCount(5);
  await expect(conclave.leaderBar).toBeVisible();
  await expect(page.getByRole('list', { name: 'Legend', exact: true })).toBeVisible();
  await expect(page.locator('[data-caption]')).toBeVisible();
  await expect(conclave.details).toHaveCount(0);
  await conclave.button('Why').click();
  await expect(conclave.details, 'put before the room without leaving the mode').toBeVisible();
  await conclave.button('Timeline').click();
  await expect(conclave.details).toHaveCount(0);
  await expect(getAlgorithmPicker(page)).toBeHidden();
  await page.keyboard.press('Escape');
  await expect(getAlgorithmPicker(page)).toBeVisible();
  await page.keyboard.press('f');
  await expect(getAlgorithmPicker(page)).toBeHidden();
  await page.keyboard.press('f');
  await expect(getAlgorithmPicker(page)).toBeVisible();
  expect(conclave.getUserCommands(), 'the run knows nothing of it').toEqual([]);
});

test('uses fullscreen if available, and works without it', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  await enterPresentationMode(page);
  const isFullscreen = (): Promise<boolean> =>
    page.evaluate(() => document.fullscreenElement !== null);
  await expect.poll(isFullscreen).toBe(true);
  await page.evaluate(() => document.exitFullscreen());
  await expect(getAlgorithmPicker(page), 'its own way out').toBeVisible();
  await page.evaluate(() => {
    Element.prototype.requestFullscreen = () => Promise.reject(new TypeError('not allowed'));
  });
  await enterPresentationMode(page);
  expect(await isFullscreen()).toBe(false);
  await conclave.button('Exit presentation mode').click();
  await expect(getAlgorithmPicker(page)).toBeVisible();
});

test('works with a presentation remote, and keeps the other shortcuts', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  await enterPresentationMode(page);
  const old = await conclave.leader();
  await page.keyboard.press('c');
  await expect(conclave.node(old)).toHaveAccessibleName(`${old}: crashed`);
  const captions = new Set<string>();
  for (let clicks = 0; clicks < 12; clicks += 1) {
    await page.keyboard.press('PageDown');
    captions.add((await page.locator('[data-caption]').textContent()) ?? '');
    if ((await conclave.leaders.count()) === 1) break;
  }
  expect(captions.size, 'each click has something to say').toBeGreaterThan(1);
  await expect(conclave.leaders).toHaveCount(1);
  await page.keyboard.press('PageUp');
  await expect(conclave.leaders).toHaveCount(0);
  await page.keyboard.press('n');
  await expect(conclave.leaders).toHaveCount(1);
  await page.keyboard.press('u');
  await expect(conclave.node(old)).not.toHaveAccessibleName(`${old}: crashed`);
  await conclave.button('Partition the network').click();
  await conclave.button('Heal the network').click();
  await conclave.button('Crash the leader').click();
  await expect
    .poll(() => conclave.getUserCommands().map((act) => act['do']))
    .toEqual(['partition', 'heal', 'crash']);
});

test(
  'hides the cursor and toolbar when idle, and shows them on pointer movement',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
    await enterPresentationMode(page);
    await page.mouse.move(300, 300);
    const bar = page.getByRole('toolbar', { name: 'Presentation mode' }).locator('xpath=..');
    await expect(bar).toHaveCSS('opacity', '1');
    await expect(bar).toHaveCSS('opacity', '0', { timeout: 8000 });
    await expect(page.locator('body')).toHaveCSS('cursor', 'none');
    await page.mouse.move(320, 320);
    await expect(bar).toHaveCSS('opacity', '1');
  },
);

test(
  'a node is clickable where it is drawn, and its toolbar opens next to it',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
    await enterPresentationMode(page);
    for (const id of ['n1', 'n3', 'n4']) {
      const at = await conclave.getNodeCenter(id);
      await page.mouse.click(at.x, at.y);
      await expect(conclave.node(id)).toHaveAttribute('aria-pressed', 'true');
      const bar = await conclave.toolbar(id).boundingBox();
      const gap = Math.hypot(
        Math.max((bar?.x ?? 0) - at.x, at.x - (bar?.x ?? 0) - (bar?.width ?? 0), 0),
        Math.max((bar?.y ?? 0) - at.y, at.y - (bar?.y ?? 0) - (bar?.height ?? 0), 0),
      );
      expect(gap, `the toolbar of ${id} is beside it`).toBeLessThan(260);
      await page.keyboard.press('Escape');
      await expect(conclave.toolbar(id), 'Esc lets go of one thing at a time').toHaveCount(0);
      await expect(page.getByRole('toolbar', { name: 'Presentation mode' })).toBeVisible();
    }
  },
);
