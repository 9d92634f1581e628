/** Tests the "Run many times" dialog: results, parameter sweeps, stopping and export. */
import { readFile } from 'node:fs/promises';
import AxeBuilder from '@axe-core/playwright';
import type { Page } from 'playwright/test';
import { FULL, expect, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { createShareLink } from '../support/runMomentShareLinks';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

async function openBatchRunDialog(page: Page): Promise<ConclavePage> {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('crashed', 'raft', 5)).fragment);
  await page.keyboard.press('Control+k');
  await conclave.dialog.getByRole('combobox').fill('many runs');
  await conclave.dialog.getByRole('option', { name: /^Run many times/ }).click();
  await conclave.dialog.getByLabel('Runs').selectOption('100');
  return conclave;
}

test('100 runs plot 100 dots, and the slowest run opens by keyboard', FULL, async ({ page }) => {
  const conclave = await openBatchRunDialog(page);
  const { dialog } = conclave;
  await dialog.getByRole('button', { name: 'Run', exact: true }).click();
  const dots = dialog.getByRole('slider', { name: /^Time without a leader, one dot per run/ });
  await expect(dots).toHaveAttribute('aria-valuemax', '100');
  await expect(dots).toContainText('Number of runs');
  await expect(dots).toContainText('Time without a leader (ms)');
  await expect(dialog.getByText('Fault: Crash the leader.')).toBeVisible();
  await dots.focus();
  await page.keyboard.press('End');
  const valuePattern = /^([\d,.]+ m?s): run 100 of 100, seed (\d+)$/;
  await expect(dots).toHaveAttribute('aria-valuetext', valuePattern);
  const [, , seed = ''] =
    valuePattern.exec((await dots.getAttribute('aria-valuetext')) ?? '') ?? [];
  await page.keyboard.press('Enter');
  await expect(dialog).toHaveCount(0);
  await conclave.expectSeed(seed);
  await expect(conclave.caption).toContainText('crashes');
  await page.getByRole('button', { name: 'Back to all runs' }).click();
  await expect(dots).toHaveAttribute('aria-valuemax', '100');
});

test('a parameter sweep is plotted next to the published curve', FULL, async ({ page }) => {
  test.slow();
  const { dialog } = await openBatchRunDialog(page);
  await dialog.getByLabel('Parameter sweep').selectOption('electionTimeoutMs');
  await dialog.getByLabel('Values').fill('[150,200], [150,300]');
  await dialog.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(dialog.getByRole('img', { name: /by Election timeout \(ms\)$/ })).toBeVisible({
    timeout: 60_000,
  });
  const row = dialog.getByRole('row', { name: /^150–300/ });
  await expect(row.getByRole('cell')).toHaveText([/ms$/, /ms$/, /ms$/, '171 ms']);
  await expect(dialog.getByText('Figure 16 of the extended Raft paper')).toBeVisible();
  const { violations } = await new AxeBuilder({ page }).include('.dialog').analyze();
  expect(violations.map(({ id }) => id)).toEqual([]);
  await dialog.getByLabel('Values').fill('[150,200], nonsense');
  await dialog.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(dialog.getByRole('alert')).toContainText(
    'a range [low, high], but found "nonsense"',
  );
});

test(
  'stopping early keeps the results so far, which can be saved as CSV',
  FULL,
  async ({ page }) => {
    const { dialog } = await openBatchRunDialog(page);
    await dialog.getByLabel('Runs').selectOption('10000');
    await dialog.getByRole('button', { name: 'Run', exact: true }).click();
    const progress = dialog.getByRole('progressbar');
    await expect
      .poll(() => progress.evaluate((one: HTMLProgressElement) => one.value))
      .toBeGreaterThan(0);
    await dialog.getByRole('button', { name: 'Stop' }).click();
    await expect(dialog.getByRole('status')).toContainText(/^Stopped after [\d,]+ runs/);
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      dialog.getByRole('button', { name: 'Save as CSV' }).click(),
    ]);
    expect(file.suggestedFilename()).toBe('runs.csv');
  },
);

test('split brain that never ends is shown as never recovered', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const { dialog } = conclave;
  await conclave.open(
    await createShareLink({
      v: 2,
      algorithm: 'raft',
      nodes: 5,
      initial: { leader: 'n1' },
      commands: [
        { atMs: 400, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
        { atMs: 2000, do: 'heal' },
      ],
    }),
  );
  await page.keyboard.press('v');
  await page.getByRole('button', { name: 'Compare Raft with Bully' }).click();
  await expect(conclave.stage).toHaveCount(2);
  await page.keyboard.press('Control+k');
  await dialog.getByRole('combobox').fill('many runs');
  await dialog.getByRole('option', { name: /^Run many times/ }).click();
  await dialog.getByLabel('Runs').selectOption('100');
  await dialog.getByRole('button', { name: 'Run', exact: true }).click();
  await dialog.getByLabel('Metric').selectOption('splitBrainMs', { timeout: 60_000 });
  const cells = (name: RegExp) => dialog.getByRole('row', { name }).getByRole('cell');
  const never = 'never recovered';
  await expect(cells(/^Bully/)).toHaveText([never, never, never, '100 of 100']);
  await expect(cells(/^Raft/)).toHaveText([/ms$/, /ms$/, /ms$/, '0 of 100']);
  const save = async (name: string): Promise<string> => {
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      dialog.getByRole('button', { name }).click(),
    ]);
    return readFile(await file.path(), 'utf8');
  };
  const svg = await save('Save chart as SVG');
  expect(svg).toContain('median: never recovered');
  expect(svg).toContain('Faults: Partition the network');
  expect((await save('Save as CSV')).match(/^Bully,.*,never recovered/gm)).toHaveLength(100);
});
