/**
 * Tests captions for two leaders and for stuck runs, and that captions are never clipped on small
 * screens.
 */
import type { Locator, Page } from 'playwright/test';
import { scenarios } from '../../src/algorithms/bully/scenarios';
import type { Command, Scenario } from '../../src/scenario/types';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import {
  getSelfDeclaredLeaders,
  createShareLink,
  findFirstMatchingMoment,
} from '../support/runMomentShareLinks';

/** The visible caption, as opposed to the live region that screen readers announce. */
const getVisibleCaption = (page: Page): Locator => page.locator('[data-caption]');

const createRaftScenario = (
  commands: readonly Command[],
  overrides: Partial<Scenario> = {},
): Scenario => ({
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  seed: '2',
  commands,
  ...overrides,
});

const PARTITIONED = createRaftScenario([
  { atMs: 1000, do: 'partition', groups: [['leader'], ['rest']] },
]);
const crash = (...node: string[]): Command => ({ atMs: 1000, do: 'crash', node });
const WITH_LEADER = { initial: { leader: 'n5' } } as const;

function getTwoLeadersScenario(): Scenario {
  const preset = scenarios.find(({ id }) => id === 'two-leaders');
  return preset?.scenario as unknown as Scenario;
}

test('names the leader and the stale leader during a partition', async ({ page }) => {
  const conclave = new ConclavePage(page);
  let after = 0;
  const { fragment } = await findFirstMatchingMoment(
    PARTITIONED,
    ({ world }) => getSelfDeclaredLeaders(world).length === 2 && ++after > 12,
  );
  await conclave.open(fragment);
  const why =
    'n1 is the leader for term 2, but n5 believes it is still the leader. n5 has not seen term 2 because of the partition.';
  await expect(getVisibleCaption(page)).toContainText(why);
  await expect(conclave.caption).toContainText(why);
});

test.describe('at normal speed', () => {
  test.use({ speedFactor: 1 });

  test('names the leader and the stale leader during playback', FULL, async ({ page }) => {
    test.slow();
    const conclave = new ConclavePage(page);
    const { fragment } = await findFirstMatchingMoment(PARTITIONED, ({ us }) => us > 990_000);
    await conclave.open(fragment);
    await conclave.button('Play').click();
    await expect(getVisibleCaption(page)).toContainText('The network is partitioned');
    await expect(getVisibleCaption(page)).toContainText(
      'n1 becomes the leader for term 2, but n5 believes it is still the leader. n5 has not seen term 2 because of the partition.',
      { timeout: 30_000 },
    );
    await conclave.pause();
  });
});

test('reports split brain in Bully during and after a partition', async ({ page }) => {
  const conclave = new ConclavePage(page);
  const scenario = getTwoLeadersScenario();
  const heal = scenario.commands?.find((command) => command.do === 'heal');
  const healUs = Number(heal?.atMs) * 1000;
  const partitioned = await findFirstMatchingMoment(scenario, ({ us, world }) => {
    return us > healUs - 400_000 && getSelfDeclaredLeaders(world).length === 2;
  });
  await conclave.open(partitioned.fragment);
  await expect(getVisibleCaption(page)).toContainText('Split brain: n3 and n5 are both leaders');
  const healed = await findFirstMatchingMoment(scenario, ({ us }) => us > healUs + 1_000_000);
  await conclave.openWithFullLoad(healed.fragment);
  await expect(getVisibleCaption(page)).toContainText(
    'Split brain: n3 and n5 are both leaders. They are connected, but n5 has not been notified about n3.',
  );
});

test("shows the scenario's highlight when stepping through key events", async ({ page }) => {
  const conclave = new ConclavePage(page);
  const say = 'The partition has healed, but both leaders stay.';
  const scenario: Scenario = {
    ...getTwoLeadersScenario(),
    point: { when: 'applies', rule: 'PI2', node: 'n3', afterMs: 2500, say },
  };
  const { fragment } = await findFirstMatchingMoment(scenario, ({ us }) => us > 2_050_000);
  await conclave.open(fragment);
  await expect(getVisibleCaption(page)).not.toContainText(say);
  await page.keyboard.press('PageDown');
  await expect(getVisibleCaption(page)).toContainText(
    'The network heals, and all links are up again.',
  );
  await page.keyboard.press('PageDown');
  await expect(getVisibleCaption(page)).toContainText(say);
  await page.keyboard.press('PageUp');
  await expect(getVisibleCaption(page)).not.toContainText(say);
});

test.describe('a stuck run is explained and offers a remedy', () => {
  const deadEnds: readonly {
    readonly name: string;
    readonly scenario: Scenario;
    readonly us: number;
    readonly says: string;
    readonly way: string;
  }[] = [
    {
      name: 'the majority is gone',
      scenario: createRaftScenario([crash('n1', 'n2', 'n3')], WITH_LEADER),
      us: 1_200_000,
      says: 'Only 2 of 5 nodes are up, but 3 are needed. n5 believes it is still the leader but cannot make progress.',
      way: 'Restart n3',
    },
    {
      name: 'no majority can talk',
      scenario: createRaftScenario([
        { atMs: 1000, do: 'partition', groups: [['n1', 'n2'], ['n3', 'n4'], ['n5']] },
      ]),
      us: 1_300_000,
      says: 'No side of the partition has a majority (3 of 5 nodes)',
      way: 'Heal the network',
    },
    {
      name: 'all are down',
      scenario: createRaftScenario([crash('n1', 'n2', 'n3', 'n4', 'n5')], WITH_LEADER),
      us: 1_000_000,
      says: 'All nodes are down, so there can be no leader until one restarts.',
      way: 'Restart n5',
    },
    {
      name: 'too few are awake',
      scenario: createRaftScenario([{ atMs: 5, do: 'pause', node: ['n1', 'n2', 'n3'] }]),
      us: 600_000,
      says: 'only 2 of 5 nodes are running. A majority is 3, so no leader can be elected.',
      way: 'Resume n1',
    },
  ];
  for (const { name, scenario, us, says, way: remedy } of deadEnds) {
    test(name, async ({ page }) => {
      const conclave = new ConclavePage(page);
      const { fragment } = await findFirstMatchingMoment(
        scenario,
        (at) => at.us >= us || at.us === us,
      );
      await conclave.open(fragment);
      await expect(getVisibleCaption(page)).toContainText(says);
      await conclave.button(remedy).click();
      await expect(conclave.button(remedy)).toHaveCount(0);
      await conclave.expectPlaying(true);
    });
  }

  test('repeated split votes offer a new seed', FULL, async ({ page }) => {
    const conclave = new ConclavePage(page);
    const even = createRaftScenario([], {
      nodes: 4,
      params: { electionTimeoutMs: [150, 150], heartbeatMs: 50 },
      network: { delayMs: 10 },
    });
    const { fragment } = await findFirstMatchingMoment(even, ({ us }) => us > 2_000_000);
    await conclave.open(fragment);
    await expect(getVisibleCaption(page)).toContainText(
      /No leader has been elected after \d+ attempts/,
    );
    await expect(conclave.button('New seed').last()).toBeVisible();
  });

  test('an ended scenario offers a replay', FULL, async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open(await createShareLink(createRaftScenario([], { untilMs: 700 })));
    await page.keyboard.press('End');
    await expect(getVisibleCaption(page)).toContainText('The scenario has ended.');
    await conclave.button('Replay').last().click();
    await expect(getVisibleCaption(page)).not.toContainText('The scenario has ended.');
  });
});

for (const [width, height, lines] of [
  [1280, 800, 2],
  [1024, 768, 3],
  [390, 844, 3],
  [320, 640, 4],
] as const) {
  test(`is never clipped at ${width}x${height}`, FULL, async ({ page }) => {
    test.slow();
    await page.setViewportSize({ width, height });
    const conclave = new ConclavePage(page);
    let after = 0;
    const partitioned = await findFirstMatchingMoment(
      PARTITIONED,
      ({ world }) => getSelfDeclaredLeaders(world).length === 2 && ++after > 40,
    );
    const healed = await findFirstMatchingMoment(
      getTwoLeadersScenario(),
      ({ us }) => us > 5_000_000,
    );
    for (const { fragment } of [partitioned, healed]) {
      await conclave.openWithFullLoad(fragment);
      if (width > 640) await conclave.openPanel('Why');
      for (let step = 0; step < 40; step++) {
        const caption = await getVisibleCaption(page).evaluate((element) => ({
          text: element.textContent,
          over: element.scrollHeight - element.clientHeight,
          lines: Math.round(
            element.clientHeight / parseFloat(getComputedStyle(element).lineHeight),
          ),
        }));
        expect(caption.over, `cut off: ${caption.text}`).toBeLessThanOrEqual(1);
        expect(caption.lines, caption.text ?? '').toBeLessThanOrEqual(lines);
        await page.keyboard.press(',');
      }
    }
  });
}

test.describe('screen reader announcements at normal speed', () => {
  test.use({ speedFactor: 1 });

  test('each key event is announced once, at least 4 s apart', FULL, async ({ page }) => {
    test.slow();
    const conclave = new ConclavePage(page);
    const { fragment } = await findFirstMatchingMoment(PARTITIONED, ({ us }) => us > 990_000);
    await conclave.open(fragment);
    const announcements = await conclave.caption.evaluateHandle((status) => {
      const all: { text: string; ms: number }[] = [];
      new MutationObserver(() =>
        all.push({ text: status.textContent ?? '', ms: performance.now() }),
      ).observe(status, { childList: true, characterData: true, subtree: true });
      return all;
    });
    await conclave.button('Play').click();
    await expect(getVisibleCaption(page)).toContainText('becomes the leader for term 2', {
      timeout: 30_000,
    });
    await expect(conclave.caption).toContainText('n5 believes it is still the leader', {
      timeout: 10_000,
    });
    const announced = await announcements.jsonValue();
    await conclave.pause();
    const playing = announced.map(({ text }) => text);
    expect(new Set(playing).size, playing.join(' | ')).toBe(playing.length);
    expect(playing.some((text) => text.startsWith('The network is partitioned'))).toBe(true);
    for (let i = 2; i < announced.length; i++) {
      expect((announced[i]?.ms ?? 0) - (announced[i - 1]?.ms ?? 0)).toBeGreaterThan(3900);
    }
  });
});
