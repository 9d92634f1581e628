/** Tests editing, moving, removing and scheduling commands in Steps. */
import { expectNoAxeViolations } from '../support/axeChecks';
import { FaultEditor } from '../support/faultsPageObject';
import { openRun } from '../support/openRun';
import { expect, PAUSED, test } from '../support/playwrightFixtures';
import { createShareLink } from '../support/runMomentShareLinks';
import { StepsPage } from '../support/stepsPageObject';

test.use({ ...PAUSED, viewport: { width: 1366, height: 768 } });

test('a scenario’s future faults can be changed, moved, removed and added to', async ({ page }) => {
  const link = await createShareLink({
    v: 2,
    algorithm: 'bully',
    nodes: 4,
    initial: { leader: 'n4' },
    commands: [
      { atMs: 100, do: 'partition', groups: [['leader'], ['rest']] },
      { atMs: 300, do: 'heal' },
    ],
    untilMs: 1000,
  });
  const conclave = await openRun(page, link);
  const [steps, editor] = [new StepsPage(conclave), new FaultEditor(conclave)];
  const expectCommands = (commands: object[]): Promise<void> =>
    expect.poll(() => conclave.getLinkInUrl()?.document).toMatchObject({ commands });
  await page.keyboard.press('d');

  await test.step('change the groups with the keyboard', async () => {
    await steps.button(/^Edit: .*100/).click();
    await editor.node('n3').press('Enter');
    await expectCommands([
      {
        groups: [
          ['n3', 'n4'],
          ['n1', 'n2'],
        ],
      },
      {},
    ]);
    await expect(editor.node('n3')).toBeFocused();
    await expectNoAxeViolations(page, 'a partition’s fields');
  });

  await test.step('a refused time does not stay for another fault', async () => {
    await editor.enterTime('soon');
    await steps.button(/^Edit: .*300/).click();
    await expect(editor.time).toHaveValue('300 ms');
    await expect(editor.error).toHaveCount(0);
    await steps.button(/^Edit: .*100/).click();
    await expect(editor.time).toHaveValue('100 ms');
  });

  await test.step('move it with the later fault, past the time limit', async () => {
    await editor.enterTime('soon');
    await expect(editor.error).toContainText('such as 1500 ms');
    await expect(editor.time).toHaveValue('soon');
    await editor.enterTime('0.9 s');
    await expectCommands([{ atMs: 900 }, { atMs: 1100 }]);
    await expect(editor.time).toHaveValue('900 ms');
    await expect(editor.time).toBeFocused();
  });

  await test.step('remove it, which leaves nothing to heal, and undo', async () => {
    await editor.remove.click();
    await steps.button(/^Edit: /).click();
    await expect(editor.card).toContainText('Skipped: ');
    await conclave.button('Undo').click();
    await expectCommands([{ atMs: 900 }, { atMs: 1100 }]);
  });

  await test.step('schedule a crash, which the link reproduces', async () => {
    await page.keyboard.press('d');
    await editor.scheduleCrash('n2', '950');
    await conclave.expectCrashed('n2');
    await editor.time.press('Escape');
    await expect(steps.list).toBeFocused();
    const position = await conclave.waitForUrlPosition();
    await conclave.reopenFromUrl();
    expect(await conclave.waitForUrlPosition()).toEqual(position);
    await conclave.expectCrashed('n2');
  });
});
