/** Tests the command palette by keyboard and by mouse. */
import type { Locator } from 'playwright/test';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { expectUrlReplaysRun } from '../support/expectUrlReplaysRun';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

function getSearchField({ dialog }: ConclavePage): Locator {
  return dialog.getByRole('combobox', { name: 'Command' });
}

test('runs typed commands by keyboard', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const leader = await conclave.leader();
  const runCommand = async (text: string, first: RegExp): Promise<void> => {
    await page.keyboard.press('Control+k');
    await expect(getSearchField(conclave)).toBeFocused();
    await page.keyboard.type(text);
    await expect(conclave.dialog.getByRole('option', { selected: true })).toHaveText(first);
    await page.keyboard.press('Enter');
    await expect(conclave.dialog).toHaveCount(0);
  };
  await runCommand('pause n2', /^Pause n2/);
  await expect(conclave.node('n2')).toHaveAccessibleName(/, paused$/);
  await runCommand('loss 35%', /^All links: Message loss: 35%/);
  await expect(conclave.caption).toContainText('are lost 35% of the time');
  await runCommand('crash leader', /^Crash the leader/);
  await expect(conclave.node(leader)).toHaveAccessibleName(`${leader}: crashed`);
  await expectUrlReplaysRun(conclave, [
    { do: 'pause', node: 'n2' },
    { do: 'set', network: { loss: 0.35 } },
    { do: 'crash', node: 'leader' },
  ]);
});

test('Enter runs the highlighted option, even while the list is being replaced', async ({
  page,
}) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const field = getSearchField(conclave);
  await page.keyboard.press('Control+k');
  await expect(field).toBeFocused();
  // Typing and Enter happen in one task, so that the new list has no time to settle.
  await field.evaluate((input) => {
    document.execCommand('insertText', false, 'pause n2');
    input.dispatchEvent(
      new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true }),
    );
  });
  await expect(conclave.node('n2')).toHaveAccessibleName(/, paused$/);
  await expect(conclave.dialog).toHaveCount(0);

  await page.keyboard.press('Control+k');
  await field.fill('pause n');
  const highlighted = conclave.dialog.getByRole('option', { selected: true });
  await expect(highlighted).toHaveText(/^Pause n\d/);
  const second = await conclave.dialog.getByRole('option').nth(1).textContent();
  const [node] = /n\d/.exec(second!)!;
  await page.keyboard.press('ArrowDown');
  await expect(highlighted).toHaveText(second!);
  await page.keyboard.press('Enter');
  await expect(conclave.node(node)).toHaveAccessibleName(/, paused$/);
});

test('runs commands by mouse and finds page actions', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const open = async (text: string): Promise<void> => {
    await conclave.chooseFromMenu('Search commands');
    await getSearchField(conclave).fill(text);
  };
  await open('n1 n4 cut');
  await conclave.dialog
    .getByRole('option', { name: /^Link n1 – n4: Cut: both directions/ })
    .click();
  await expect(conclave.button('Heal')).toBeEnabled();
  await open('heal');
  await conclave.dialog.getByRole('option', { name: /^All links: Heal/ }).click();
  await expect(conclave.button('Heal')).toBeDisabled();
  await open('xyzzy');
  await expect(conclave.dialog.getByText(/^No matching commands/)).toBeVisible();
  await getSearchField(conclave).fill('next leader');
  await expect(conclave.dialog.getByRole('option').first()).toContainText('next leader');
  await page.keyboard.press('Escape');
  await expect(conclave.dialog).toHaveCount(0);
  await expectUrlReplaysRun(conclave, [{ do: 'cut' }, { do: 'heal' }]);
});

test('commands are found by common synonyms', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  await page.keyboard.press('Control+k');
  for (const [typed, first] of [
    ['kill n2', /^Crash n2/],
    ['cut off n2', /^Isolate n2/],
    ['wipe n2', /^n2: Crash and wipe disk/],
    ['many runs', /^Run many times/],
    ['slides', /^Export/],
    ['shortcuts', /^Show keyboard shortcuts/],
  ] as const) {
    await getSearchField(conclave).fill(typed);
    await expect(conclave.dialog.getByRole('option').first()).toHaveText(first);
  }
});

test('arrow keys move the selection, and Escape closes without running anything', async ({
  page,
}) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  await page.keyboard.press('Control+k');
  await expect(getSearchField(conclave)).toBeFocused();
  const selected = conclave.dialog.getByRole('option', { selected: true });
  const first = await selected.textContent();
  await page.keyboard.press('ArrowDown');
  await expect(selected).not.toHaveText(first ?? '');
  await page.keyboard.press('ArrowUp');
  await expect(selected).toHaveText(first ?? '');
  await page.keyboard.press('Escape');
  await expect(conclave.dialog).toHaveCount(0);
  expect(conclave.getCommands()).toEqual([]);
});

test('the best match stays highlighted after deleting text or moving the caret', async ({
  page,
}) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  await page.keyboard.press('Control+k');
  const field = getSearchField(conclave);
  await expect(field).toBeFocused();
  await page.keyboard.type('ause n2x');
  for (const key of ['ArrowDown', 'Backspace', 'Home', 'p', 'ArrowRight'])
    await page.keyboard.press(key);
  await field.click();
  await expect(field).toHaveValue('pause n2');
  const highlighted = conclave.dialog.getByRole('option', { selected: true });
  await expect(highlighted).toHaveText(/^Pause n2/);
  await expect(field).toHaveAttribute(
    'aria-activedescendant',
    (await highlighted.getAttribute('id'))!,
  );
  await page.keyboard.press('Enter');
  await expect(conclave.node('n2')).toHaveAccessibleName(/, paused$/);
});
