/** Tests the "What if?" dialog, the marks on a run with a bug, and the comparison with the correct algorithm. */
import { ConclavePage } from '../support/conclavePageObject';
import { FULL, expect, test } from '../support/playwrightFixtures';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';

test(
  'switches a bug on, compares it with the correct algorithm and switches it off',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const { fragment } = await findFirstMatchingMoment(
      {
        v: 2,
        algorithm: 'raft',
        nodes: 5,
        network: { delayMs: 5 },
        untilMs: 100,
        commands: [
          { atMs: 1, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
          { atMs: 1, do: 'timeout', node: ['n1', 'n3'] },
          { atMs: 7, do: 'duplicate', message: 'n2>n1#1' },
        ],
      },
      ({ us }) => us > 0,
    );
    await conclave.open(fragment);
    await conclave.button('Tools').click();
    await page.getByRole('menuitem', { name: 'What if?' }).click();
    await conclave.button('Switch on What if a duplicated vote counts twice?').click();
    const banner = page.getByRole('note');
    await expect(banner).toContainText('Bug switched on: What if a duplicated vote counts twice?');

    await conclave.openPanel('Checks');
    await expect(conclave.details.locator('.check').first()).toContainText('R1', {
      timeout: 20_000,
    });
    await expect(conclave.details).toContainText('This comes from the bug that is switched on.');
    await conclave.openPanel('Why');
    await expect(page.getByRole('deletion').first()).toContainText('count the first reply');
    await expect(page.getByRole('insertion').first()).toContainText('even from the same voter');

    await conclave.button('Compare with the correct algorithm').click();
    await expect(page.getByRole('heading', { level: 2 })).toContainText([
      'Raft with bug duplicate-vote-counted',
      'Raft (correct)',
    ]);
    // The duplicated message gives the bug two leaders, and is harmless in the correct algorithm.
    const [buggy, correct] = await page.locator('.compare__head').all();
    await expect(buggy!).toContainText('Property R1 is violated');
    await expect(correct!).toContainText('Property R1 holds');
    await page.reload();
    await expect(page.getByRole('heading', { name: 'Raft (correct)', exact: true })).toBeVisible();
    await page.getByRole('button', { name: /^Exit/ }).click();
    await conclave.button('Switch off').click();
    await expect(banner).toHaveCount(0);
  },
);
