/**
 * Tests comparing clusters side by side: starting a comparison, applying the same faults, sharing
 * it as a link and exiting it.
 */
import { ComparisonPage } from '../support/comparisonPageObject';
import { ConclavePage } from '../support/conclavePageObject';
import { getBox, getCenter } from '../support/geometry';
import { LessonPage } from '../support/lessonPageObject';
import { FULL, expect, test } from '../support/playwrightFixtures';
import { createShareLink } from '../support/runMomentShareLinks';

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
  await expect(comparison.status).toBeEmpty();
  await page.keyboard.press('ArrowRight');
  await comparison.showAnswers.click();
  const expectAnswers = async (): Promise<void> => {
    await expect(comparison.verdict('Ring: Hirschberg-Sinclair (bidirectional)')).toHaveText(
      'Winner: 8',
    );
    const names = ['Chang-Roberts', 'Hirschberg-Sinclair', 'Franklin'];
    const rows = await Promise.all(names.map((name) => comparison.readMetrics(name)));
    expect(rows.map((row) => parseNumber(row['Messages']))).toEqual([44, 72, 40]);
    expect(rows.map((row) => parseNumber(row['Time in message delays']))).toEqual([16, 30, 17]);
    await expect(comparison.table).not.toContainText('detection');
  };
  await expectAnswers();
  await expect.poll(() => conclave.getLinkInUrl()?.beside?.[0]?.at?.event).toBeGreaterThan(72);
  await conclave.reopenFromUrl();
  await expectAnswers();
  await page.setViewportSize({ width: 1024, height: 768 });
  await expect(comparison.table.getByRole('columnheader').last()).toBeInViewport();
});

test(
  'one crash hits both leaders, the faster recovery is marked, and the link restores the comparison',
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

    // Raft elects its next leader before Bully does.
    await page.keyboard.press('n');
    await expect(comparison.verdict('Raft')).toHaveText(/First with a leader: \d+ ms/);
    await expect(comparison.verdict('Bully')).toHaveText(/No leader for \d+ ms/);
    await expect(comparison.leader('Raft')).toHaveCount(1);
    await expect(comparison.leader('Bully')).toHaveCount(0);
    await page.keyboard.press('n');
    await expect(comparison.leader('Bully')).toHaveCount(1);
    await expect(async () => {
      const [ofRaft, ofBully] = (await readBoth()).map((row) => row['Time without a leader']);
      expect(parseNumber(ofRaft)).toBeLessThan(parseNumber(ofBully));
      expect(ofRaft).toContain('Best');
      expect(ofBully).not.toContain('Best');
    }).toPass();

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
    await expect(conclave.node(raft), 'the actions are kept').toHaveAccessibleName(/crashed/);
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
    await expect(comparison.status).toHaveText(
      /^Raft: First with a leader: \d+ ms\. The election started after \d+ ms and .* Bully: Has a leader: [\d,]+ ms downtime/,
    );
    await conclave.expectPlaying(false);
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
    await page.keyboard.press('f');
    const isComplete = async () => (await lesson.panel.textContent())?.includes('Lesson complete');
    for (let presses = 0; presses < 20 && (await isComplete()) !== true; presses++)
      await page.keyboard.press('PageDown');
    await expect(lesson.panel).toContainText('Lesson complete');
    await page.keyboard.press('f');
    await lesson.exit.click();
    await expect(conclave.stage, 'the comparison is restored').toHaveCount(2);
    await expect(comparison.exit).toBeVisible();
  },
);

for (const [name, viewport] of [
  ['a phone', { width: 390, height: 844 }],
  ['a laptop', { width: 1280, height: 800 }],
] as const) {
  test.describe(name, () => {
    test.use({ viewport });

    test(
      'the recovery status is not covered and does not shift the layout',
      FULL,
      async ({ page }) => {
        const conclave = new ConclavePage(page);
        const comparison = new ComparisonPage(conclave);
        await conclave.open();
        await comparison.start(null, null);
        const getMiddle = async () => getCenter(await getBox(comparison.nodes('Raft', /^n1:/))).y;
        const before = await getMiddle();
        await page.keyboard.press('c');
        await page.keyboard.press('n');
        const verdict = comparison.verdict('Raft');
        await expect(verdict).toContainText('First with a leader');
        const covered = await verdict.evaluate((one) => {
          const { left, top, width, height } = one.getBoundingClientRect();
          return [0.05, 0.5, 0.95].filter((at) => {
            const hit = document.elementFromPoint(left + at * width, top + height / 2);
            return hit === null || !(one.contains(hit) || hit.contains(one));
          });
        });
        await expect(verdict).toBeVisible();
        expect(covered).toEqual([]);
        // The symbols drawn around a node change its bounding box by a few pixels.
        expect(Math.abs((await getMiddle()) - before), 'no cluster moves').toBeLessThan(4);
      },
    );
  });
}
