/**
 * Tests finding lessons and scenarios by browsing, by search and from the command palette, and showing their
 * descriptions.
 */
import type { Scenario } from '../../src/scenario/types';
import { chooseAlgorithm, getAlgorithmPicker } from '../support/algorithmPicker';
import { FULL, expect, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { createShareLink } from '../support/runMomentShareLinks';

test(
  'finds a scenario by browsing, search and command palette, and shows its name in the header and tab',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const { dialog } = conclave;
    const cards = dialog.getByRole('listitem');
    const name = page.getByRole('heading', { level: 1 });
    await conclave.open();
    await expect(page).toHaveTitle('Raft – Conclave');
    await conclave.button('Scenarios').click();
    const essentials = dialog.getByRole('region', { name: 'Essential scenarios' });
    await expect(essentials.getByRole('heading')).toBeInViewport();
    await expect(essentials.getByRole('listitem').first()).toContainText('Raft, beginner');
    // Only visible thumbnails are drawn.
    await expect(essentials.locator('.thumbnail').first().locator('.node')).toHaveCount(5);
    await expect(dialog.locator('.thumbnail').last()).toHaveAttribute('data-state', 'pending');
    await expect(dialog.locator('.thumbnail').locator('text, [tabindex]')).toHaveCount(0);
    await dialog.getByRole('button', { name: 'Lessons', exact: true }).click();
    await expect(dialog.getByRole('button', { name: /^The Bully algorithm/ })).toBeInViewport();

    const field = dialog.getByRole('searchbox', { name: 'Search the library' });
    await field.fill('liveness');
    await expect(cards.first()).toContainText('something good eventually happens');
    await field.fill('split vote');
    await expect(cards.first()).toContainText('Split vote');
    await cards.first().getByRole('button').click();
    await expect(name).toHaveText('Split vote');
    await expect(page).toHaveTitle('Split vote – Conclave');
    await expect(conclave.notices).toContainText('n1 and n2 become candidates at the same moment');

    await page.keyboard.press('Control+k');
    await dialog.getByRole('combobox').fill('fencing');
    await dialog.getByRole('option', { name: /^Scenario: Fencing at the bank/ }).click();
    await expect(name).toHaveText('Fencing at the bank');
    // Changing the node count creates a different run, so the scenario's name is removed.
    await page.getByRole('combobox', { name: 'Nodes' }).selectOption('4');
    await expect(name).toHaveText('Conclave: leader election');
  },
);

test('shortcuts work again after choosing from a dialog or a dropdown', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await conclave.button('Scenarios').click();
  await conclave.dialog.getByRole('searchbox').fill('charged twice');
  await conclave.dialog.getByRole('listitem').first().getByRole('button').click();
  await expect(conclave.node('b1')).toBeVisible();
  await conclave.expectPlaying(true);
  await page.keyboard.press('Space');
  await conclave.expectPlaying(false);
  await expect(conclave.dialog).toHaveCount(0);

  // The picker keeps focus, but letter keys still trigger the app's keyboard shortcuts.
  const algorithm = getAlgorithmPicker(page);
  await chooseAlgorithm(page, 'Bully');
  await expect(algorithm).toContainText('Bully');
  await expect(conclave.node('b1'), 'the bank went with its run').toHaveCount(0);
  const leader = await conclave.leader();
  await expect(algorithm).toBeFocused();
  await page.keyboard.press('c');
  await expect(conclave.node(leader)).toHaveAccessibleName(`${leader}: crashed`);
  await page.keyboard.press('q');
  await expect(algorithm).toContainText('Bully');
});

test('a scenario shows its description and its notes for key events', async ({ page }) => {
  const scenario: Scenario = {
    v: 2,
    algorithm: 'raft',
    nodes: 3,
    seed: '1',
    name: 'Lesson four',
    about: 'Three nodes, one leader.',
    watch: [{ beat: 2, say: 'Look who asks first.' }],
  };
  const conclave = new ConclavePage(page);
  await conclave.open(await createShareLink(scenario));
  await expect(conclave.notices).toContainText('Three nodes, one leader.');
  await page
    .getByRole('heading', { level: 1 })
    .getByRole('button', { name: scenario.name! })
    .click();
  await expect(conclave.dialog).toContainText('Look who asks first.');
  await conclave.dialog.getByRole('button', { name: 'Key event 2' }).click();
  await conclave.expectPlaying(false);
  await expect(conclave.notices).toContainText('Look who asks first.');
});
