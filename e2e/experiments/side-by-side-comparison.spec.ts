/**
 * Tests comparing clusters side by side: starting a comparison, applying the same faults, sharing
 * it as a link and exiting it.
 */
import type { Locator, Page } from 'playwright/test';
import { ConclavePage, parseNodeIdFromAriaLabel } from '../support/conclavePageObject';
import { FULL, expect, test } from '../support/playwrightFixtures';

test.use({ speedFactor: 6, contextOptions: { reducedMotion: 'reduce' } });

const getCluster = (page: Page, name: string): Locator =>
  page.getByRole('region', { name, exact: true });

const getLeader = (page: Page, name: string): Locator =>
  getCluster(page, name).getByRole('button', { name: /is the leader/ });

async function compareWithBully(page: Page): Promise<void> {
  await page.keyboard.press('v');
  await page.getByRole('button', { name: 'Compare Raft with Bully' }).click();
  await expect(getLeader(page, 'Raft')).toHaveCount(1);
  await expect(getLeader(page, 'Bully')).toHaveCount(1);
}

/** Returns a cluster's row in the metrics table, keyed by column heading. */
async function readMetrics(page: Page, name: string): Promise<{ readonly [of: string]: string }> {
  const table = page.getByRole('table');
  const heads = await table.getByRole('columnheader').allTextContents();
  const row = table.getByRole('row').filter({ has: page.getByRole('rowheader', { name }) });
  const cells = await row.getByRole('cell').allTextContents();
  return Object.fromEntries(heads.map((head, index) => [head, cells[index] ?? '']));
}

const parseNumber = (text = ''): number => Number(text.replaceAll(/[^\d]/g, ''));

test(
  'one crash hits both leaders, the faster recovery is marked, and the link restores the comparison',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open();
    await compareWithBully(page);
    const [raft, bully] = await Promise.all(
      ['Raft', 'Bully'].map(async (name) =>
        parseNodeIdFromAriaLabel((await getLeader(page, name).getAttribute('aria-label')) ?? ''),
      ),
    );
    await page.keyboard.press('c');
    await expect(
      getCluster(page, 'Raft').getByRole('button', { name: `${raft}: crashed` }),
    ).toBeVisible();
    await expect(
      getCluster(page, 'Bully').getByRole('button', { name: `${bully}: crashed` }),
    ).toBeVisible();

    // Raft elects its next leader before Bully does.
    await page.keyboard.press('n');
    await expect(getCluster(page, 'Raft')).toContainText(/First to recover: \d+ ms/);
    await expect(getCluster(page, 'Bully')).toContainText(/No leader for \d+ ms/);
    await expect(getLeader(page, 'Raft')).toHaveCount(1);
    await expect(getLeader(page, 'Bully')).toHaveCount(0);
    await page.keyboard.press('n');
    await expect(getLeader(page, 'Bully')).toHaveCount(1);
    await expect(async () => {
      const [ofRaft, ofBully] = [await readMetrics(page, 'Raft'), await readMetrics(page, 'Bully')];
      const without = 'Time without a leader';
      expect(parseNumber(ofRaft[without])).toBeLessThan(parseNumber(ofBully[without]));
      expect(ofRaft[without]).toContain('Best');
      expect(ofBully[without]).not.toContain('Best');
    }).toPass();

    // An action on a node in one cluster also applies to its counterpart in the other.
    await getLeader(page, 'Bully').click();
    await getCluster(page, 'Bully').getByRole('button', { name: 'Pause', exact: true }).click();
    const paused = (name: string) =>
      getCluster(page, name).getByRole('button', { name: /^n\d: .*paused/ });
    await expect(paused('Raft')).toHaveCount(1);
    await expect(paused('Bully')).toHaveCount(1);
    await page.keyboard.press('u');
    await expect(paused('Raft')).toHaveCount(0);
    await expect(paused('Bully')).toHaveCount(0);

    const before = [await readMetrics(page, 'Raft'), await readMetrics(page, 'Bully')];
    await conclave.waitForUrlPosition();
    expect(conclave.getLinkInUrl()?.beside).toHaveLength(1);
    const url = page.url();
    await page.goto('about:blank');
    await page.goto(url);
    await expect(getLeader(page, 'Bully')).toHaveCount(1);
    await expect(async () => {
      expect([await readMetrics(page, 'Raft'), await readMetrics(page, 'Bully')]).toEqual(before);
    }).toPass();

    await page.getByRole('button', { name: 'Exit comparison' }).click();
    await expect(conclave.nodes).toHaveCount(5);
    await expect(conclave.node(raft ?? ''), 'what was done stays').toHaveAccessibleName(/crashed/);
    await expect.poll(() => conclave.getLinkInUrl()?.beside).toBeUndefined();
  },
);

test(
  'playback pauses and announces the result once every cluster has recovered',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open();
    await compareWithBully(page);
    await page.keyboard.press('c');
    // Speed up playback to keep the test short.
    for (let steps = 0; steps < 3; steps++) await page.keyboard.press('+');
    await conclave.button('Play').click();
    const status = page.getByRole('status', { name: 'Recovery status' });
    await expect(status).toHaveText(
      /^Raft: First to recover: \d+ ms\. Detection took \d+ ms and .* Bully: Recovered after/,
    );
    await conclave.expectPlaying(false);
    const ms = await conclave.ms();
    await conclave.button('Play').click();
    await expect
      .poll(() => conclave.ms(), 'whoever wants to see more plays on')
      .toBeGreaterThan(ms);
    await conclave.expectPlaying(true);
  },
);

test(
  'a comparison can be added to a lesson, previewed, presented and restored',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open();
    await compareWithBully(page);
    await page.keyboard.press('c');
    await page.keyboard.press('Shift+ArrowLeft');
    await page.keyboard.press('Shift+L');
    await conclave.button('Preview').click();
    const lesson = page.getByRole('complementary', { name: 'Lesson' });
    await expect(lesson).toContainText('1 of 1');
    await expect(conclave.stage).toHaveCount(2);
    await expect(page.getByRole('button', { name: 'Exit comparison' })).toHaveCount(0);

    await page.keyboard.press('f');
    for (
      let presses = 0;
      presses < 20 && (await lesson.getByText('Lesson complete').count()) === 0;
    ) {
      presses++;
      await page.keyboard.press('PageDown');
    }
    await expect(lesson).toContainText('Lesson complete');
    await page.keyboard.press('f');

    await lesson.getByRole('button', { name: 'Exit the lesson' }).click();
    await expect(conclave.stage, 'as it was before').toHaveCount(2);
    await expect(page.getByRole('button', { name: 'Exit comparison' })).toBeVisible();
  },
);

for (const [name, viewport] of [
  ['a phone', { width: 390, height: 844 }],
  ['a laptop', { width: 1280, height: 800 }],
] as const) {
  test.describe(name, () => {
    test.use({ viewport });

    test(
      `the recovery status is not covered and does not shift the layout on ${name}`,
      FULL,
      async ({ page }) => {
        const conclave = new ConclavePage(page);
        await conclave.open();
        await page.keyboard.press('v');
        await conclave.button('Add a third cluster').click();
        await page.getByRole('button', { name: /^Compare Raft with/ }).click();
        await expect(conclave.stage).toHaveCount(3);
        const middle = async (): Promise<number> => {
          const node = getCluster(page, 'Raft').getByRole('button', { name: /^n1:/ });
          const { y = NaN, height = NaN } = (await node.boundingBox()) ?? {};
          return y + height / 2;
        };
        const before = await middle();
        await page.keyboard.press('c');
        await page.keyboard.press('n');
        const verdict = getCluster(page, 'Raft').getByText(/First to recover/);
        await expect(verdict).toBeVisible();
        const hidden = await verdict.evaluate((one) => {
          const { left, top, width, height } = one.getBoundingClientRect();
          return [0.05, 0.5, 0.95].filter((at) => {
            const hit = document.elementFromPoint(left + at * width, top + height / 2);
            return hit === null || !(one.contains(hit) || hit.contains(one));
          });
        });
        expect(hidden).toEqual([]);
        // Allow a few pixels of movement, because the symbols drawn around a node change its
        // bounding box.
        const moved = Math.abs((await middle()) - before);
        expect(moved, 'no stage moves when a leader is lost').toBeLessThan(4);
      },
    );
  });
}
