/**
 * Tests comparing clusters side by side: starting a comparison, applying the same faults, sharing
 * it as a link and exiting it.
 */
import { ComparisonPage } from '../support/comparisonPageObject';
import { ConclavePage } from '../support/conclavePageObject';
import { ExportPage } from '../support/exportPageObject';
import { getBox, getCenter } from '../support/geometry';
import { GuaranteesDialog } from '../support/guaranteesPageObject';
import { LessonPage } from '../support/lessonPageObject';
import { FULL, expect, test } from '../support/playwrightFixtures';
import { PresentationPage } from '../support/presentationPageObject';
import { createShareLink } from '../support/runMomentShareLinks';
import { chooseOption } from '../support/select';
import { SettingsDialog } from '../support/settingsPageObject';

test.use({ reducedMotion: 'reduce' });

const parseNumber = (text = ''): number => Number(text.replaceAll(/[^\d]/g, ''));

test('compared exercises show their own answers, also from the link', async ({ page }) => {
  const conclave = new ConclavePage(page);
  const comparison = new ComparisonPage(conclave);
  await conclave.open(
    await createShareLink({
      v: 2,
      algorithm: 'ring',
      timing: 'textbook',
      nodes: [8, 7, 6, 5, 4, 3, 2, 1].map((id) => ({ id: String(id), priority: id })),
      params: { initiators: 'all' },
    }),
  );
  await comparison.start('Hirschberg-Sinclair (bidirectional)', 'Franklin');
  await expect(comparison.status).toContainText('Election in progress');
  await page.keyboard.press('ArrowRight');
  await comparison.showAnswers.click();
  const expectAnswers = async (): Promise<void> => {
    await expect(comparison.status).toHaveText(/^Winner: 8: [^.]*Franklin\.$/);
    const names = ['Chang-Roberts', 'Hirschberg-Sinclair', 'Franklin'];
    const rows = await Promise.all(names.map((name) => comparison.readMetrics(name)));
    expect(rows.map((row) => parseNumber(row['Messages']))).toEqual([44, 72, 40]);
    expect(rows.map((row) => parseNumber(row['Time in message delays']))).toEqual([16, 30, 17]);
  };
  await expectAnswers();
  await expect.poll(() => conclave.getLinkInUrl()?.beside?.[0]?.at?.event).toBeGreaterThan(72);
  await conclave.reopenFromUrl();
  await expectAnswers();
  await page.setViewportSize({ width: 1024, height: 768 });
  await expect(comparison.table.getByRole('columnheader').last()).toBeInViewport();
});

test(
  'one crash hits both leaders, and the link restores the comparison',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const comparison = new ComparisonPage(conclave);
    const readBoth = async () => [
      await comparison.readMetrics('Raft'),
      await comparison.readMetrics('Bully'),
    ];
    await conclave.open();
    await comparison.start(null);
    const [raft, bully] = [
      await comparison.readLeader('Raft'),
      await comparison.readLeader('Bully'),
    ];
    await page.keyboard.press('c');
    await expect(comparison.nodes('Raft', `${raft}: crashed`)).toBeVisible();
    await expect(comparison.nodes('Bully', `${bully}: crashed`)).toBeVisible();

    await page.keyboard.press('n');
    await page.keyboard.press('n');
    await expect(comparison.line('Raft')).toHaveText(new RegExp(`replaced ${raft}`));
    await expect(comparison.leader('Bully')).toHaveCount(1);
    for (const row of await readBoth())
      expect(parseNumber(row['No working leader'])).toBeGreaterThan(0);

    // An action on a node in one cluster also applies to its counterpart in the other.
    await comparison.pauseLeader('Bully');
    const paused = ['Raft', 'Bully'].map((name) => comparison.nodes(name, /^n\d: .*paused/));
    for (const nodes of paused) await expect(nodes).toHaveCount(1);
    await page.keyboard.press('u');
    for (const nodes of paused) await expect(nodes).toHaveCount(0);

    const before = await readBoth();
    await conclave.waitForUrlPosition();
    expect(conclave.getLinkInUrl()?.beside).toHaveLength(1);
    await conclave.reopenFromUrl();
    await expect(comparison.leader('Bully')).toHaveCount(1);
    await expect.poll(readBoth).toEqual(before);

    await comparison.exit.click();
    await expect(conclave.nodes).toHaveCount(5);
    await expect(
      conclave.nodes.and(page.getByLabel(/crashed/)),
      'this tab has the run from before',
    ).toHaveCount(0);
    await expect.poll(() => conclave.getLinkInUrl()?.beside).toBeUndefined();
  },
);

test(
  'playback pauses once every cluster has recovered, and the comparison can be taught as a lesson',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const comparison = new ComparisonPage(conclave);
    const lesson = new LessonPage(conclave);
    await conclave.open();
    await comparison.start(null);
    await expect(comparison.leader('Bully')).toHaveCount(1);
    await page.keyboard.press('c');
    // Speed up playback to keep the test short.
    for (let steps = 0; steps < 3; steps++) await page.keyboard.press('+');
    await conclave.play();
    await conclave.expectPlaying(false);
    await expect(comparison.status).toHaveText('One active leader: Raft and Bully.');
    const ms = await conclave.ms();
    await conclave.play();
    await expect.poll(() => conclave.ms(), 'playback can be resumed').toBeGreaterThan(ms);
    await conclave.expectPlaying(true);

    await conclave.pause();
    await page.keyboard.press('u');
    await page.keyboard.press('c');
    await page.keyboard.press('Shift+ArrowLeft');
    await comparison.previewAsLesson();
    await expect(lesson.panel).toContainText('1 of 1');
    await expect(conclave.stage).toHaveCount(2);
    await expect(comparison.exit).toHaveCount(0);
    // Each press then reaches a stop at once.
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const presentation = new PresentationPage(conclave);
    await presentation.enter();
    const isComplete = async () => (await lesson.panel.textContent())?.includes('Lesson complete');
    for (let presses = 0; presses < 20 && (await isComplete()) !== true; presses++)
      await page.keyboard.press('PageDown');
    await expect(lesson.panel).toContainText('Lesson complete');
    await presentation.leave();
    await lesson.exit.click();
    await expect(conclave.stage, 'the comparison is restored').toHaveCount(2);
    await expect(comparison.exit).toBeVisible();
  },
);

test('Compare all five opens before the partition, which splits three of them', async ({
  page,
}) => {
  const conclave = new ConclavePage(page);
  const comparison = new ComparisonPage(conclave);
  await conclave.open();
  await comparison.openAllFive();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Leader cut off');
  await expect(comparison.status).toHaveText(/^One active leader: Bully, .* Raft\.$/);
  await conclave.expectPlaying(false);
  const getRowOf = async (name: string) => (await getBox(conclave.button(name))).y;
  expect(await getRowOf('Partition'), 'the faults are in one row').toBe(
    await getRowOf('Crash leader'),
  );
  const getMiddle = async () => getCenter(await getBox(comparison.line('Raft')));
  const before = await getMiddle();
  for (let steps = 0; steps < 3; steps++) await page.keyboard.press('+');
  await conclave.play();
  await conclave.expectPlaying(false);
  await expect(comparison.status).toHaveText(
    'Two active leaders: Bully, Ring, and Successor watch. One active leader: Chubby voting and Raft.',
  );
  expect(await getMiddle(), 'no cluster moves').toEqual(before);
  await comparison.expectUncoveredHeadings('Two active leaders', 'One active leader');
  expect(await comparison.readMetrics('Raft')).toMatchObject({
    'No working leader': '309 ms',
    'Two active leaders': '0 ms',
  });

  await conclave.button('Run 100 times').click();
  await expect(
    page.getByRole('img', { name: /^No working leader: each of 100 runs/ }),
  ).toBeVisible();
  expect((await comparison.readMetrics('Bully'))['Two active leaders']).toBe('100 runs');
  await conclave.button('Export slide').click();
  expect((await new ExportPage(conclave).save('svg')).text).toMatch(
    /300.ms after a heartbeat.*>100 runs</s,
  );
  await page.keyboard.press('Escape');
  await page.reload();
  await expect(conclave.button('Show one run'), 'a reload keeps the results').toBeVisible();
  expect((await comparison.readMetrics('Bully'))['Two active leaders']).toBe('100 runs');
  await conclave.button('Heal').click();
  await expect(conclave.button('Run 100 times'), 'an action brings the bars back').toBeVisible();
});

test('changing a comparison keeps its clusters and its fault', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const comparison = new ComparisonPage(conclave);
  const expectClusters = async (...names: string[]): Promise<void> => {
    await expect(comparison.table.getByRole('rowheader')).toHaveText(
      names.map((name) => new RegExp(name)),
    );
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Leader cut off');
  };
  await conclave.open();
  await comparison.openAllFive();
  await conclave.button('Remove Bully').click();
  await expectClusters('Ring', 'Successor watch', 'Chubby voting', 'Raft');

  await conclave.button('5 nodes each').click();
  await page.getByRole('menuitemradio', { name: '7 nodes', exact: true }).click();
  await expect(comparison.nodes('Raft', /^n\d:/)).toHaveCount(7);
  await expectClusters('Ring', 'Successor watch', 'Chubby voting', 'Raft');

  await conclave.button('Add cluster').click();
  await chooseOption(conclave.dialog.getByRole('combobox', { name: 'Compare with' }), 'Paxos');
  await chooseOption(conclave.dialog.getByRole('combobox', { name: 'Variant' }), 'multi');
  await conclave.button('Add Paxos').click();
  await expectClusters('Ring', 'Successor watch', 'Chubby voting', 'Raft', 'Paxos');

  await conclave.button('Detection: 300 ms after a heartbeat').click();
  await page.getByRole('menuitemradio', { name: '1.2 s after a heartbeat' }).click();
  await expect(conclave.button('Detection: 1.2 s after a heartbeat')).toBeVisible();
  await expect
    .poll(() => conclave.getLinkInUrl()?.beside?.[3]?.document['params'])
    .toMatchObject({ variant: 'multi', heartbeatMs: 500 });
  await conclave.reopenFromUrl();
  await expectClusters('Ring', 'Successor watch', 'Chubby voting', 'Raft', 'Paxos');

  const settings = await new SettingsDialog(conclave).open();
  await settings.advanced.click();
  await settings.openTab('Environment');
  await settings.maxDiskWrite.fill('2');
  await settings.applyAndRestart();
  await expect
    .poll(() => conclave.getLinkInUrl()?.beside?.[3]?.document['disk'])
    .toEqual({ writeMs: [0, 2] });
  await expectClusters('Ring', 'Successor watch', 'Chubby voting', 'Raft', 'Paxos');

  // A fault before the partition replaces it.
  await conclave.button('Crash leader').click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Leader crashed');
});

test.describe('a phone', () => {
  test.use({ viewport: { width: 390, height: 844 } });

  test('shows every bar, and the tapped row’s cluster with its totals', FULL, async ({ page }) => {
    const conclave = new ConclavePage(page);
    const comparison = new ComparisonPage(conclave);
    await conclave.open();
    await comparison.openAllFive();
    await expect(comparison.clusters.filter({ visible: true })).toHaveAccessibleName('Bully');
    await comparison.table.getByRole('button', { name: 'Raft' }).click();
    await expect(comparison.clusters.filter({ visible: true })).toHaveAccessibleName('Raft');
    await expect(comparison.cluster('Raft').getByRole('term')).toHaveCount(3);
    await expect(comparison.nodes('Raft', /^n1:/)).toBeInViewport();
    await expect(page.getByRole('slider')).toBeInViewport({ ratio: 1 });

    for (let steps = 0; steps < 3; steps++) await page.keyboard.press('+');
    await conclave.play();
    await conclave.expectPlaying(false);
    await comparison.expectUncoveredHeadings('One active leader');
    await expect(comparison.outageLabels).toHaveCount(5);
    const [clock, chart] = [await getBox(comparison.clock), await getBox(page.getByRole('slider'))];
    expect(clock.x + clock.width).toBeLessThan(chart.x + chart.width + 1);

    await test.step('the fault buttons and the guarantees fit a narrower phone', async () => {
      await page.setViewportSize({ width: 360, height: 740 });
      await conclave.button('Crash leader').click();
      for (const name of ['Restart', 'Crash leader', 'More faults'])
        await expect(conclave.button(name)).toBeInViewport({ ratio: 0.99 });
      const guarantees = new GuaranteesDialog(conclave);
      await guarantees.open();
      await guarantees.showDetails(/^large clock drift/);
      await expect(conclave.dialog.getByRole('columnheader', { name: 'Raft' })).toBeInViewport({
        ratio: 0.95,
      });
      await expect(conclave.dialog.getByRole('button', { name: 'Close' })).toBeInViewport();
    });
  });
});

test(
  'a fault waits until it reaches every cluster, and the slide names it',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const comparison = new ComparisonPage(conclave);
    await conclave.open();
    await comparison.openAllFive();
    await conclave.button('Crash leader').click();
    await expect(comparison.status).toHaveText(/^No working leader/);
    await expect(async () => {
      await page.keyboard.press('ArrowRight');
      await expect(comparison.status).toContainText('One active leader: Bully', { timeout: 100 });
    }).toPass({ intervals: [0] });
    await conclave.button('Partition').click();
    await expect(conclave.notices).toContainText(/would miss .*Ring.*, because there is no leader/);
    expect(conclave.getUserCommands()).toHaveLength(1);
    await conclave.button('Skip ahead and apply it to all').click();
    await expect.poll(() => conclave.getUserCommands()).toHaveLength(2);
    await expect(comparison.status).not.toContainText('Fault skipped');

    await conclave.button('Export slide').click();
    await conclave.dialog.getByRole('textbox', { name: 'Title' }).fill('Two faults <in a row>');
    const { text } = await new ExportPage(conclave).save('svg');
    expect(text).toContain('>Two faults &lt;in a row&gt;<');
    expect(text.match(/(?<=>)(Leader crashed|Partition)(?=<)/g)).toEqual([
      'Leader crashed',
      'Partition',
    ]);
  },
);
