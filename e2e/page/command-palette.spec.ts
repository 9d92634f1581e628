/** Tests the command palette by keyboard and by mouse. */
import { CommandPalettePage } from '../support/commandPalettePageObject';
import { expectUrlReplaysRun } from '../support/expectUrlReplaysRun';
import { FirstScreen } from '../support/firstScreenPageObject';
import { openRaftRun } from '../support/openRun';
import { expect, FULL, test } from '../support/playwrightFixtures';

const PAUSED = /, paused$/;

test('finds commands, and Enter runs the highlighted one', FULL, async ({ page }) => {
  const conclave = await openRaftRun(page, 'rest');
  const palette = new CommandPalettePage(conclave);
  const { field, highlighted, options } = palette;

  await test.step('arrow keys move the highlight', async () => {
    await palette.open();
    const first = (await highlighted.textContent())!;
    await page.keyboard.press('ArrowDown');
    await expect(highlighted).not.toHaveText(first);
    await page.keyboard.press('ArrowUp');
    await expect(highlighted).toHaveText(first);
  });

  await test.step('commands are found by common synonyms', async () => {
    for (const [typed, first] of [
      ['kill n2', /^Crash n2/],
      ['cut off n2', /^Isolate n2/],
      ['wipe n2', /^n2: Crash and wipe disk/],
      ['many runs', /^Run many times/],
      ['slides', /^Slides/],
      ['settings', /^Settings/],
      ['shortcuts', /^Show keyboard shortcuts/],
      ['next leader', /next leader/],
      ['demo', /^Make your own demo/],
      ['lock', /^(?!n\d: Clock)/],
      ['postgres', /^Which to choose/],
      ['CAP', /^Partition with Raft/],
      ['state machine', /^Same commands, same order/],
    ] as const) {
      await field.fill(typed);
      await expect(options.first()).toHaveText(first);
    }
    await field.fill('xyzzy');
    await expect(palette.noMatches).toBeVisible();
  });

  await test.step('Escape closes without running anything', async () => {
    await field.fill('crash leader');
    await expect(highlighted).toHaveText(/^Crash the leader/);
    await page.keyboard.press('Escape');
    await expect(conclave.dialog).toHaveCount(0);
    await expect(conclave.leaders).toHaveCount(1);
    expect(conclave.getCommands()).toEqual([]);
  });

  await test.step('Enter works while the list is being replaced', async () => {
    await palette.open();
    // Typing and Enter happen in one task, so that the new list has no time to settle.
    await field.evaluate((input) => {
      document.execCommand('insertText', false, 'pause n4');
      input.dispatchEvent(
        new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true }),
      );
    });
    await expect(conclave.node('n4')).toHaveAccessibleName(PAUSED);
    await expect(conclave.dialog).toHaveCount(0);
  });

  await test.step('the best match stays highlighted after deleting text or moving the caret', async () => {
    await palette.open();
    await page.keyboard.type('ause n2x');
    for (const key of ['ArrowDown', 'Backspace', 'Home', 'p', 'ArrowRight'])
      await page.keyboard.press(key);
    await field.click();
    await expect(field).toHaveValue('pause n2');
    await expect(highlighted).toHaveText(/^Pause n2/);
    await expect(field).toHaveAttribute(
      'aria-activedescendant',
      (await highlighted.getAttribute('id'))!,
    );
    await page.keyboard.press('Enter');
    await expect(conclave.node('n2')).toHaveAccessibleName(PAUSED);
  });

  await test.step('Enter runs the option that an arrow key highlighted', async () => {
    await palette.open();
    await field.fill('pause n');
    await expect(highlighted).toHaveText(/^Pause n\d/);
    const second = (await options.nth(1).textContent())!;
    const [node] = /n\d/.exec(second)!;
    await expect(conclave.node(node)).not.toHaveAccessibleName(PAUSED);
    await page.keyboard.press('ArrowDown');
    await expect(highlighted).toHaveText(second);
    await page.keyboard.press('Enter');
    await expect(conclave.node(node)).toHaveAccessibleName(PAUSED);
  });
});

test('opens a scene, and starts a demo', FULL, async ({ page }) => {
  const palette = new CommandPalettePage(await openRaftRun(page, 'rest'));
  await palette.run('demo', /^Make your own demo/);
  await expect(page.locator('.scenario-name input')).toBeFocused();
  await page.keyboard.type('Week 6\n');
  await expect(palette.conclave.title).toHaveText('Week 6');
  await palette.run('state machine', /^Same log, same table/);
  await expect(page).toHaveURL(/#learn=consul&scene=12$/);
});

test('commands run by mouse and by keyboard are replayed from the URL', FULL, async ({ page }) => {
  const conclave = await openRaftRun(page, 'rest');
  const palette = new CommandPalettePage(conclave);
  const { heal } = new FirstScreen(conclave);
  const leader = await conclave.leader();
  const runByMouse = async (text: string, name: RegExp): Promise<void> => {
    await palette.openFromMenu();
    await palette.field.fill(text);
    await palette.option(name).click();
  };
  await runByMouse('n1 n4 cut', /^Link n1 – n4: Cut: both directions/);
  await expect(heal).toBeEnabled();
  await runByMouse('heal', /^All links: Heal/);
  await expect(heal).toBeHidden();

  const runByKeyboard = async (text: string, first: RegExp): Promise<void> => {
    await palette.open();
    await page.keyboard.type(text);
    await expect(palette.highlighted).toHaveText(first);
    await page.keyboard.press('Enter');
    await expect(conclave.dialog).toHaveCount(0);
  };
  await runByKeyboard('pause n2', /^Pause n2/);
  await expect(conclave.node('n2')).toHaveAccessibleName(PAUSED);
  await runByKeyboard('loss 35%', /^All links: Message loss: 35%/);
  await expect(conclave.caption).toContainText('are lost 35% of the time');
  await runByKeyboard('crash leader', /^Crash the leader/);
  await conclave.expectCrashed(leader);
  await expectUrlReplaysRun(conclave, [
    { do: 'cut' },
    { do: 'heal' },
    { do: 'pause', node: 'n2' },
    { do: 'set', network: { loss: 0.35 } },
    { do: 'crash', node: 'leader' },
  ]);
});
