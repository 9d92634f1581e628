/**
 * Generates the README's animation and the tutorial's screenshots in docs/images. The animation is
 * made with the app's own export feature.
 */
import type { Locator, Page } from 'playwright/test';
import { ConclavePage } from '../support/conclavePageObject';
import { expect, test } from '../support/playwrightFixtures';
import { openPageInClusterState, emulateTheme } from './picture';
import { chooseOption } from '../support/select';

const FOLDER = 'docs/images';

/** Saves a screenshot in which each target has a numbered outline. The numbers match the tutorial's lists. */
async function saveAnnotated(page: Page, name: string, targets: readonly Locator[]): Promise<void> {
  for (const [index, target] of targets.entries()) {
    await target.evaluate((element, number) => {
      const box = element.getBoundingClientRect();
      const [left, top] = [Math.max(2, box.left - 4), Math.max(2, box.top - 4)];
      const [right, bottom] = [
        Math.min(innerWidth - 2, box.right + 4),
        Math.min(innerHeight - 2, box.bottom + 4),
      ];
      const outline = document.createElement('div');
      outline.style.cssText = `position: fixed; inset: ${top}px auto auto ${left}px; width: ${right - left}px; height: ${bottom - top}px;
        margin: 0; padding: 0; box-sizing: border-box; overflow: visible; background: none; border: 2px solid #b0007a; border-radius: 8px`;
      const badge = outline.appendChild(document.createElement('b'));
      badge.textContent = String(number);
      badge.style.cssText = `position: absolute; left: ${left < 14 ? 0 : -13}px; top: ${top < 14 ? 0 : -13}px; width: 24px; border-radius: 12px;
        background: #b0007a; color: white; font: bold 15px/24px sans-serif; text-align: center`;
      // Make the outline a popover, so that it is drawn above modal dialogs.
      outline.popover = 'manual';
      document.body.appendChild(outline).showPopover();
    }, index + 1);
  }
  await page.screenshot({ path: `${FOLDER}/${name}.png` });
}

test.beforeEach(async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await emulateTheme(page, 'paper');
});

test('overview', async ({ page }) => {
  await openPageInClusterState(page, 'raft', 'rest', 5);
  const { stage, leaderBar } = new ConclavePage(page);
  const [caption, playback] = [page.locator('.caption'), page.locator('.transport')];
  await saveAnnotated(page, 'overview', [
    page.getByRole('banner'),
    stage,
    caption,
    leaderBar,
    playback,
  ]);
});

test('election', async ({ page }) => {
  await openPageInClusterState(page, 'raft', 'crashed', 5);
  const conclave = new ConclavePage(page);
  const candidate = conclave.stage.getByRole('button', { name: /: candidate/ });
  await page.keyboard.press('PageDown');
  await expect(candidate).toBeVisible();
  await conclave.openPanel('Why');
  await expect(conclave.details.getByRole('tabpanel')).toContainText('RequestVote');
  await saveAnnotated(page, 'election', [candidate, conclave.details]);
});

test('partition', async ({ page }) => {
  await openPageInClusterState(page, 'raft', 'two-leaders', 5);
  const conclave = new ConclavePage(page);
  const stale = conclave.stage.getByRole('button', { name: /claims leadership/ });
  await saveAnnotated(page, 'partition', [stale, conclave.leaders, conclave.button('Heal').last()]);
});

test('share', async ({ page }) => {
  await openPageInClusterState(page, 'raft', 'election', 5);
  const conclave = new ConclavePage(page);
  await conclave.button('Share').click();
  await expect(conclave.dialog.getByText(/\d+ characters/)).toBeVisible();
  const buttons = ['Copy link', 'Save as a file', 'Export'].map((name) => conclave.button(name));
  await saveAnnotated(page, 'share', buttons);
});

test('export', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 1000 });
  await openPageInClusterState(page, 'raft', 'two-leaders', 5);
  const conclave = new ConclavePage(page);
  await conclave.button('Share').click();
  await conclave.button('Export').click();
  const content = conclave.dialog.getByRole('combobox', { name: 'Content' });
  await chooseOption(content, 'timeline');
  await expect(conclave.dialog.getByRole('img', { name: 'Image preview' })).toBeVisible();
  await saveAnnotated(page, 'export', [content, conclave.button('Save as SVG')]);
});

test('animation', async ({ page }) => {
  await openPageInClusterState(page, 'raft', 'crashed', 5);
  const conclave = new ConclavePage(page);
  await conclave.button('Share').click();
  await conclave.button('Export').click();
  await chooseOption(conclave.dialog.getByRole('combobox', { name: 'Format' }), 'gif');
  const download = page.waitForEvent('download', { timeout: 100_000 });
  await conclave.button('Export animation').click();
  await (await download).saveAs(`${FOLDER}/election.gif`);
});
