/** Tests the Experiments dialog: results, parameter sweeps, stopping and export. */
import { findAxeViolations } from '../support/axeChecks';
import { BatchRunDialog } from '../support/batchRunPageObject';
import { ComparisonPage } from '../support/comparisonPageObject';
import { ConclavePage } from '../support/conclavePageObject';
import { downloadFile } from '../support/fileTransfer';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { FULL, expect, PAUSED, test } from '../support/playwrightFixtures';
import { createShareLink } from '../support/runMomentShareLinks';
import { LessonPage } from '../support/lessonPageObject';
import { Library } from '../support/libraryPageObject';
import { chooseOption } from '../support/select';

test.use(PAUSED);

test('runs are plotted, opened, stopped and swept over a parameter', FULL, async ({ page }) => {
  test.slow();
  const conclave = new ConclavePage(page);
  const batch = new BatchRunDialog(conclave);
  await conclave.open((await findMomentInClusterState('crashed', 'raft', 5)).fragment);
  await batch.open();

  await test.step('100 runs plot 100 dots, and the slowest run opens by keyboard', async () => {
    const { dots } = batch;
    await chooseOption(batch.runs, '100');
    await batch.run.click();
    await expect(dots).toHaveAttribute('aria-valuemax', '100');
    await expect(dots).toContainText('Number of runs');
    await expect(dots).toContainText('No working leader (ms)');
    await expect(batch.dialog).toContainText('Fault: the leader crashes.');
    await dots.focus();
    await page.keyboard.press('End');
    const valuePattern = /^[\d,.]+ m?s: run 100 of 100, seed (\d+)$/;
    await expect(dots).toHaveAttribute('aria-valuetext', valuePattern);
    const [, seed = ''] =
      valuePattern.exec((await dots.getAttribute('aria-valuetext')) ?? '') ?? [];
    await page.keyboard.press('Enter');
    await expect(batch.dialog).toHaveCount(0);
    await conclave.expectSeed(seed);
    await expect(conclave.caption).toContainText('crashes');
    await batch.backToAllRuns.click();
    await expect(dots).toHaveAttribute('aria-valuemax', '100');
  });

  await test.step('stopping early keeps the results so far, which can be saved as CSV', async () => {
    await chooseOption(batch.runs, '10000');
    await batch.run.click();
    await expect
      .poll(() => batch.progress.evaluate((one) => Number(one.ariaValueNow)))
      .toBeGreaterThan(0);
    await batch.stop.click();
    await expect(batch.status).toContainText(/^Stopped after [\d,]+ runs/);
    expect((await downloadFile(batch.saveCsv)).name).toBe('runs.csv');
  });

  await test.step('a parameter sweep offers the published setup, and only that has the published curve', async () => {
    await chooseOption(batch.runs, '100');
    await batch.chooseKind('Parameter sweep');
    await expect(batch.dots, 'the results of the other kind').toHaveCount(0);
    await chooseOption(batch.sweep, 'electionTimeoutMs');
    await batch.values.fill('[150,200], [150,300]');
    await batch.run.click();
    await expect(batch.chart).toHaveAccessibleName(/by Election timeout \(ms\)$/);
    await expect(batch.dialog).toContainText('the column outageMsAfterFault');
    await expect(batch.chart).not.toContainText('Published');
    await conclave.button('Open and sweep that setup').click();
    await expect(batch.values).toHaveValue(/^\[150,151\], /);
    await expect(batch.cells(/^150–300/).last()).toHaveText('171 ms');
    await expect(batch.chart).toContainText('Published');
    await expect(batch.dialog).toContainText('Figure 16 of the extended Raft paper');
    await expect(batch.run).toBeVisible();
    expect(await findAxeViolations(page)).toEqual([]);
    await batch.values.fill('[150,200], nonsense');
    await batch.run.click();
    await expect(batch.error).toContainText('a range [low, high], but found "nonsense"');
  });
});

test('a reload brings back the chart of each kind of experiment', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const batch = new BatchRunDialog(conclave);
  const expectSameAfterReload = async (): Promise<void> => {
    await expect(batch.saveCsv).toBeVisible();
    await expect(batch.progress).toHaveCount(0);
    const before = await batch.dialog.textContent();
    await page.reload();
    await expect(batch.dialog).toHaveText(before!);
  };
  await conclave.open();
  await page.keyboard.press('c');
  await batch.open();
  await chooseOption(batch.runs, '100');
  await batch.run.click();
  await expectSameAfterReload();

  await batch.chooseKind('Parameter sweep');
  await chooseOption(batch.sweep, 'electionTimeoutMs');
  await batch.values.fill('[150,200], [200,400]');
  await batch.run.click();
  await batch.metric.click();
  await page.getByRole('option').nth(1).click();
  await expectSameAfterReload();

  await batch.chooseKind('Message complexity');
  await batch.nodeCounts.fill('3, 4');
  await chooseOption(batch.dialog.getByRole('combobox', { name: 'Algorithms' }), 'rings');
  await expect(batch.chart).toHaveAccessibleName(/Franklin/);
  await batch.dialog.getByText('Logarithmic scale').click();
  await expectSameAfterReload();
  await expect(batch.dialog.getByLabel('Logarithmic scale')).toBeChecked();

  await page.keyboard.press('Escape');
  await expect(batch.dialog).toHaveCount(0);
  await page.reload();
  await expect(conclave.nodes).toHaveCount(5);
  await expect(batch.dialog, 'a closed dialog stays closed').toHaveCount(0);
});

for (const [run, link] of [
  ['with a manual fault', ''],
  ['of an exercise', '#scenario=ring/tanenbaum'],
])
  test(`a run ${run} keeps the way back to all runs after a reload`, FULL, async ({ page }) => {
    const conclave = new ConclavePage(page);
    const batch = new BatchRunDialog(conclave);
    const chart = batch.dialog.getByRole('slider');
    const changed = 'The open scenario has changed';
    await conclave.open(link);
    if (link === '') await page.keyboard.press('c');
    await batch.open();
    await chooseOption(batch.runs, '100');
    await batch.run.click();
    await expect(chart).toHaveAttribute('aria-valuemax', '100');
    await chart.press('Home');
    await chart.press('Enter');
    await expect(batch.backToAllRuns).toBeVisible();
    await page.reload();
    await batch.backToAllRuns.click();
    await expect(chart).toHaveAttribute('aria-valuemax', '100');
    await expect(batch.dialog).not.toContainText(changed);

    await conclave.closeDialog();
    await page.goto('./#scenario=raft/split-vote');
    await expect(conclave.title).toContainText(/split vote/i);
    await page.reload();
    await expect(conclave.title).toContainText(/split vote/i);
    await batch.open();
    await expect(batch.dialog).toContainText(changed);
    await expect(batch.backToAllRuns).toHaveCount(0);
  });

test('split brain that never ends is shown as such', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const batch = new BatchRunDialog(conclave);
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
  await new ComparisonPage(conclave).start('Bully');
  await batch.open();
  await chooseOption(batch.runs, '100');
  await batch.run.click();
  await batch.metric.waitFor();
  await chooseOption(batch.metric, 'twoActiveLeadersMs');
  const never = 'did not end';
  await expect(batch.cells(/^Bully/)).toHaveText([never, never, never, '100 of 100']);
  await expect(batch.cells(/^Raft/)).toHaveText([/ms$/, /ms$/, /ms$/, '0 of 100']);
  const svg = (await downloadFile(batch.saveSvg)).text;
  expect(svg).toContain('median: did not end');
  expect(svg).toContain('Faults: the network is partitioned');
  const csv = (await downloadFile(batch.saveCsv)).text;
  expect(csv.match(/^Bully,.*,twoActiveLeadersMs\b/gm)).toHaveLength(100);
  expect(csv).toMatch(/cluster,seed,.*,ongoingAfterFault\r\nRaft,.*(,[\d.]+){4},\r\n/);

  await test.step('a heading of the comparison table charts its metric', async () => {
    await page.keyboard.press('Escape');
    await conclave.button('No working leader').click();
    await expect(batch.metric).toHaveText('No working leader');
    await expect(batch.cells(/^Raft/).first()).toHaveText(/^\d{3}\sms$/);
  });

  await test.step('another comparison says which setup differs, and that the results are old', async () => {
    await expect(batch.dialog).not.toContainText(/last experiment|different setup/);
    await page.keyboard.press('Escape');
    await new ComparisonPage(conclave).exit.click();
    await new Library(conclave).openScenario('Ring of eight, started by 17');
    await expect(conclave.title).toContainText('Ring of eight');
    await new ComparisonPage(conclave).start('FloodMax');
    await batch.open();
    await expect(batch.dialog).toContainText('FloodMax has a different setup from Ring');
    await expect(batch.dialog).toContainText('your last experiment, with Raft and Bully.');
  });
});

test('a run that opens in a branch keeps the way back to the lesson', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const [batch, lesson] = [new BatchRunDialog(conclave), new LessonPage(conclave)];
  await conclave.open('#learn=raft');
  await lesson.goToScene('Heartbeats prevent new elections');
  await lesson.explore.click();
  await batch.open();
  await chooseOption(batch.runs, '100');
  await batch.run.click();
  await expect(batch.dots).toHaveAttribute('aria-valuemax', '100');
  await batch.dots.press('End');
  await batch.dots.press('Enter');
  await expect(batch.backToAllRuns).toBeVisible();
  await lesson.backToLesson.click();
  await expect(lesson.title).toHaveText('Heartbeats prevent new elections');
});
