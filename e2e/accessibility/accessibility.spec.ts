/**
 * Tests accessibility: the screen reader description of the run, 200% text size, forced colors,
 * reduced motion, and the light and dark themes.
 */
import type { Page } from 'playwright/test';
import { ConclavePage } from '../support/conclavePageObject';
import { PHONE_MIN_SIZES, findPageLayoutProblems } from '../support/layoutChecks';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { expect, FULL, test } from '../support/playwrightFixtures';

/** Doubles the root font size before the first render, like the browser's text size setting. */
async function enableLargeText(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const enlarge = (): void => {
      if (document.documentElement !== null) document.documentElement.style.fontSize = '200%';
    };
    enlarge();
    new MutationObserver(enlarge).observe(document, { childList: true });
  });
}

const getTextAlternative = (page: Page) =>
  page.getByRole('region', { name: 'Text description of the run' });

test('the text alternative describes a leader crash and the new election', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const description = getTextAlternative(page);
  await expect(description).toContainText(
    /At [\d,.]+ ms, after event \d+\. The run is paused\. Leader: n\d\./,
  );
  const old = /Leader: (n\d)\./.exec((await description.textContent()) ?? '')?.[1] ?? '';
  await expect(description.getByRole('list', { name: 'Network links' })).toHaveText(
    'All links are up.',
  );

  await page.keyboard.press('c');
  await expect(description).toContainText('There is no leader.');
  await expect(description.getByRole('list', { name: 'Node states' })).toContainText(
    `${old}: crashed`,
  );

  const messageLines: string[] = [];
  const messageList = description.getByRole('list', { name: 'Messages in flight' });
  for (let presses = 0; presses < 60; presses += 1) {
    await page.keyboard.press('ArrowRight');
    messageLines.push(...(await messageList.getByRole('listitem').allTextContents()));
    if (!((await description.textContent()) ?? '').includes('There is no leader.')) break;
  }
  await expect(description).toContainText(/Leader: n\d\./);
  await expect(description).not.toContainText(`Leader: ${old}.`);
  const requests = messageLines.filter((line) => /^RequestVote.* from n\d to n\d$/.test(line));
  expect(new Set(requests).size, 'requests and votes are told on their way').toBeGreaterThan(3);
  const next = /Leader: (n\d)\./.exec((await description.textContent()) ?? '')?.[1] ?? '';
  await expect(description).toContainText(new RegExp(`${next}: \\w+, term \\d+, is the leader`));
});

test(
  'the text alternative is not a live region, reports partitions and holds, and matches the node labels',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('two-leaders', 'raft', 5)).fragment);
    const description = getTextAlternative(page);
    await expect(description.getByRole('list', { name: 'Network links' })).toContainText(
      'Partitioned into 2 groups',
    );
    expect(
      await description.locator('[aria-live], [role=status], [role=log], [role=alert]').count(),
    ).toBe(0);
    const nodeLabels = await conclave.getNodeLabels();
    await expect(conclave.nodeStates.getByRole('listitem')).toHaveText([...nodeLabels]);
    await page.keyboard.press('w');
    await expect(description).toContainText('Events are on hold.');
  },
);

for (const [how, prepare] of [
  [
    'text at 200 %',
    async (page: Page) => {
      await enableLargeText(page);
    },
  ],
  [
    'a zoom of 200 %',
    async (page: Page) => {
      await page.setViewportSize({ width: 640, height: 400 });
    },
  ],
  [
    '320 px',
    async (page: Page) => {
      await page.setViewportSize({ width: 320, height: 640 });
    },
  ],
] as const) {
  test(
    `with ${how}, nothing is clipped or covered, and the leader can be crashed and replaced`,
    FULL,
    async ({ page }) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await prepare(page);
      const conclave = new ConclavePage(page);
      for (const state of ['rest', 'two-leaders'] as const) {
        await conclave.openWithFullLoad(
          (await findMomentInClusterState(state, 'raft', 5)).fragment,
        );
        const close = conclave.notices.getByRole('button', { name: 'Close' });
        while ((await close.count()) > 0) await close.first().click();
        const { faults } = await findPageLayoutProblems(page, { ...PHONE_MIN_SIZES, caption: 15 });
        expect.soft(faults, `${how}, ${state}`).toEqual([]);
      }
      await conclave.openWithFullLoad((await findMomentInClusterState('rest', 'raft', 5)).fragment);
      const old = await conclave.leader();
      await conclave.node(old).click();
      await conclave.toolbar(old).getByRole('button', { name: 'Crash' }).click();
      await expect(conclave.node(old)).toHaveAccessibleName(`${old}: crashed`);
      await conclave.chooseFromMenu('Skip to the next leader');
      expect(await conclave.leader()).not.toBe(old);
      await conclave.openPanel('Why');
      await expect(page.getByRole('tabpanel')).toBeInViewport();
      await expect(page.getByRole('tabpanel')).not.toBeEmpty();
      await page.getByRole('button', { name: 'Close details' }).click();
      await expect(conclave.details).toHaveCount(0);
      const scrolls = await page.evaluate(
        () => document.documentElement.scrollWidth > document.documentElement.clientWidth,
      );
      expect(scrolls, 'sideways').toBe(false);
    },
  );
}

test('200% text size also enlarges the text in the cluster view', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const sizes = async (): Promise<readonly number[]> => {
    const name = conclave.stage.getByText('n1', { exact: true }).first();
    const caption = page.locator('[data-caption]');
    const drawn = await name.evaluate((element) => {
      const scale = (element as SVGGraphicsElement).getScreenCTM()?.d ?? 1;
      return Number.parseFloat(getComputedStyle(element).fontSize) * scale;
    });
    const px = (element: Element) => Number.parseFloat(getComputedStyle(element).fontSize);
    return [
      drawn,
      await caption.evaluate(px),
      await conclave.button('Play').evaluate(px),
      await page.getByRole('heading', { level: 1 }).evaluate(px),
    ];
  };
  const { fragment } = await findMomentInClusterState('rest', 'raft', 5);
  await page.setViewportSize({ width: 1920, height: 1200 });
  await conclave.open(fragment);
  const before = await sizes();
  await enableLargeText(page);
  await conclave.openWithFullLoad(fragment);
  const after = await sizes();
  after.forEach((px, index) => expect(px / (before[index] ?? 0)).toBeGreaterThan(1.6));
});

test('selection, focus and marks are distinguishable in forced colors', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const getColors = (name: string) =>
    conclave.button(name).evaluate((element) => {
      const { backgroundColor, color, borderColor } = getComputedStyle(element);
      return { backgroundColor, color, borderColor };
    });
  const [primary, plain] = [await getColors('Play'), await getColors('Partition')];
  expect(primary.backgroundColor).not.toBe(plain.backgroundColor);
  expect(primary.color).not.toBe(primary.backgroundColor);
  await conclave.button('Partition').focus();
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Tab');
  await expect(conclave.button('Partition')).toHaveCSS('outline-style', 'solid');
  const marks = await conclave.stage.evaluate((stage) => {
    const ground = getComputedStyle(document.body).backgroundColor;
    const paint = (selector: string): string => {
      const element = stage.querySelector(selector);
      if (element === null) return 'missing';
      const { stroke, fill } = getComputedStyle(element);
      return stroke === 'none' || stroke === ground ? fill : stroke;
    };
    return {
      ground,
      disc: paint('.node-disc'),
      link: paint('.stage-link'),
      name: paint('.label-name'),
    };
  });
  for (const [mark, color] of Object.entries(marks)) {
    if (mark !== 'ground') expect(color, mark).not.toBe(marks.ground);
  }
  const leader = await conclave.leader();
  const fill = (id: string) =>
    conclave.stage
      .locator(`[data-node=${id}] .node-disc`)
      .evaluate((disc) => getComputedStyle(disc).fill);
  const other = leader === 'n1' ? 'n2' : 'n1';
  expect(await fill(leader), 'a leader is told from the others').not.toBe(await fill(other));
});

test.describe('reduced motion', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } });

  test('starts paused and moves nodes without animation', FULL, async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open();
    await conclave.expectPlaying(false);
    const durations = await page.evaluate(() =>
      [...document.querySelectorAll('*')].flatMap((element) => {
        const { transitionDuration, animationName } = getComputedStyle(element);
        return parseFloat(transitionDuration) > 0 || animationName !== 'none'
          ? [element.className]
          : [];
      }),
    );
    expect(durations).toEqual([]);
    const getPositions = async (): Promise<string> => {
      const all: string[] = [];
      for (const id of ['n1', 'n2', 'n3', 'n4', 'n5']) {
        const { x, y } = await conclave.getNodeCenter(id);
        all.push(`${Math.round(x)} ${Math.round(y)}`);
      }
      return all.join(', ');
    };
    const before = await getPositions();
    await page.keyboard.press('Shift+Digit1');
    await page.keyboard.press('Shift+Digit2');
    await page.keyboard.press('k');
    await page.keyboard.press('Enter');
    await expect(conclave.button('Heal')).toBeEnabled();
    await expect.poll(getPositions).not.toBe(before);
    const at = await getPositions();
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => done(null))));
    expect(await getPositions(), 'no glide').toBe(at);
  });
});

test(
  'the theme follows the system until the user chooses one, and can follow it again',
  FULL,
  async ({ page }) => {
    await page.emulateMedia({ colorScheme: 'light' });
    const conclave = new ConclavePage(page);
    await conclave.open();
    const root = page.locator('html');
    await expect(root).toHaveAttribute('data-theme', 'paper');
    await page.emulateMedia({ colorScheme: 'dark' });
    await expect(root).toHaveAttribute('data-theme', 'night');
    await conclave.chooseFromMenu('Light mode');
    await expect(root).toHaveAttribute('data-theme', 'paper');
    await page.reload();
    await expect(root, 'the choice is remembered').toHaveAttribute('data-theme', 'paper');
    await conclave.chooseFromMenu('Match the system');
    await expect(root).toHaveAttribute('data-theme', 'night');
    await page.emulateMedia({ colorScheme: 'light' });
    await expect(root, 'it follows again').toHaveAttribute('data-theme', 'paper');
  },
);
