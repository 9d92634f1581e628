/** Tests naming a run, automatic saving and My scenarios. */
import { expectNoAxeViolations } from '../support/axeChecks';
import { Library } from '../support/libraryPageObject';
import { MyScenarios } from '../support/myScenariosPageObject';
import { openRun } from '../support/openRun';
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';
import { fillStorage, reloadWithPrompt } from '../support/storageHelpers';

test.use({ ...PAUSED, viewport: { width: 1366, height: 768 } });

test('a library scenario is saved as a copy, and Teach offers it', FULL, async ({ page }) => {
  const conclave = await openRun(page, '#scenario=bully/leader-crashes');
  const mine = new MyScenarios(conclave);
  await conclave.button('Rename').click();
  await mine.nameField.fill('Week <b>6</b>');
  await mine.nameField.blur();
  await expect(mine.status).toHaveText('Saved');
  await page.reload();
  await expect(mine.status).toHaveText('Saved');

  await conclave.goToPage('Teach');
  await expect(mine.rows).toHaveText([/^Week <b>6<\/b> Bully, \d+ comments?, today$/]);
  await expect(mine.rows.locator('.thumbnail .node')).toHaveCount(5);
  for (let copies = 0; copies < 3; copies++) await mine.choose('Week <b>6</b>', 'Duplicate');
  await expect(mine.rows).toHaveCount(3);
  await conclave.button('Show all 4').click();
  await mine.choose('Week <b>6</b>', 'Delete');
  await expect(mine.rows).toHaveCount(3);
  await conclave.notices.getByRole('button', { name: 'Undo' }).click();
  await expect(mine.rows).toHaveCount(4);
  await expectNoAxeViolations(page, 'My scenarios');
  await mine.choose('Week <b>6</b>', 'Slides');
  await expect(conclave.dialog).toContainText('PowerPoint');
  await conclave.closeDialog();
  await conclave.goToPage('Teach');
  await conclave.button('Show all 4').click();
  await mine.choose('Week <b>6</b>', 'Turn into a lesson');
  await expect(page.locator('[data-grid="form"]')).toBeVisible();
  // The lesson has a copy of the run, so its edits do not reach the scenario.
  await expect(mine.status.filter({ hasText: 'Saved' })).toHaveCount(0);
  await expect(conclave.button('Name this run')).toBeHidden();
  await conclave.goToPage('Teach');
  await conclave.button('Show all 4').click();
  await mine.choose('Week <b>6</b>', 'Present');
  await expect(page.locator('[data-grid^="present"]')).toBeVisible();
});

test('two tabs and full storage lose nothing', FULL, async ({ page, context }) => {
  const conclave = await openRun(page);
  const mine = new MyScenarios(conclave);
  await conclave.button('Crash leader').click();
  await test.step('keys that are typed before the field has loaded are part of the name', async () => {
    let release = (): void => undefined;
    const held = new Promise<void>((resolve) => (release = resolve));
    await page.route('**/ScenarioName-*', (route) => held.then(() => route.continue()));
    await conclave.button('Name this run').press('Enter');
    await page.keyboard.type('Dem');
    release();
    await expect(mine.nameField).toHaveAttribute('placeholder');
    await page.keyboard.type('o\n');
    await page.unrouteAll();
  });
  await expect(conclave.button('Demo')).toBeFocused();

  const other = await openRun(await context.newPage());
  await new Library(other).open();
  await other.button('Demo Raft, today').click();
  await new MyScenarios(other).rename('Demo', 'Second tab');
  await expect(mine.status).toHaveText('Open the newer version');
  await other.page.close();
  await conclave.button('Restart n5').click();
  await expect(conclave.title).toHaveText('Demo (copy)');

  await fillStorage(page);
  await mine.rename('Demo (copy)', 'A name that needs more space');
  await expect(mine.status).toHaveText('Not saved: save as a file');
  await expect.poll(() => conclave.getLinkInUrl()?.document['name']).toMatch(/^A name/);
  expect(await reloadWithPrompt(page)).toBe(true);
  await expect(mine.status).toHaveText('Not saved: save as a file');
  const download = page.waitForEvent('download');
  await conclave.button('Not saved: save as a file').click();
  await download;
  expect(await reloadWithPrompt(page)).toBe(false);
  await new Library(conclave).open();
  await expect(mine.rows).toHaveText([/^A name .* Not saved$/, /^Second tab/]);
});
