/**
 * Tests that every shortcut does what the Shortcuts dialog says. Adding a shortcut without a check
 * here fails the first test. Timeline shortcuts apply only while the timeline has focus.
 */
import type { Page } from 'playwright/test';
import { pageActionList } from '../../src/ui/state/actions/pageActions';
import { getAlgorithmPicker } from '../support/algorithmPicker';
import { formatShortcut } from '../../src/ui/lib/keyboardShortcuts';
import { TIMELINE_KEYS } from '../../src/ui/features/timeline/timelineKeyboardInput';
import { ConclavePage } from '../support/conclavePageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { expect, test } from '../support/playwrightFixtures';

type ShortcutCheck = (conclave: ConclavePage, page: Page) => Promise<void>;

const press = (page: Page, key: string): Promise<void> => page.keyboard.press(key);

/** Checks that the key moves the playhead in the given direction. */
function checkMovesPlayhead(key: string, direction: 1 | -1): ShortcutCheck {
  return async (conclave, page) => {
    const before = await conclave.ms();
    await press(page, key);
    await expect
      .poll(async () => Math.sign((await conclave.ms()) - before) || 0, { message: key })
      .toBe(direction);
  };
}

/**
 * Checks that the key steps by one event. It compares event counts, because consecutive events can
 * have the same time.
 */
function checkStepsOneEvent(key: string, direction: 1 | -1): ShortcutCheck {
  return async (_conclave, page) => {
    const words = page.getByRole('region', { name: 'Text description of the run' });
    const event = async (): Promise<number> =>
      Number(/after event (\d+)/.exec((await words.textContent()) ?? '')?.[1]);
    const before = await event();
    await press(page, key);
    await expect.poll(event, { message: key }).toBe(before + direction);
  };
}

function checkOpensDialog(key: string, heading: string): ShortcutCheck {
  return async (conclave, page) => {
    await press(page, key);
    await expect(
      conclave.dialog.getByRole('heading', { name: heading, exact: true }),
    ).toBeVisible();
    await press(page, 'Escape');
    await expect(conclave.dialog).toHaveCount(0);
  };
}

/** Returns the speed as a multiple of real time. */
async function readSpeed(page: Page): Promise<number> {
  const text = (await page.getByRole('group', { name: 'Speed' }).textContent()) ?? '';
  if (text.includes('Real time')) return 1;
  const [, digits = '', direction] = /([\d,.]+)× (slower|faster)/.exec(text) ?? [];
  const factor = parseFloat(digits.replaceAll(',', ''));
  return direction === 'slower' ? 1 / factor : factor;
}

const TIME: Readonly<Record<string, ShortcutCheck>> = {
  toggle: async (conclave, page) => {
    await press(page, 'Space');
    await conclave.expectPlaying(true);
    await press(page, 'Space');
    await conclave.expectPlaying(false);
  },
  storyForward: async (conclave, page) => {
    // Go back to the first election, because a stable cluster has no notable event to step forward
    // to.
    for (const key of ['PageUp', 'PageUp', 'PageUp'])
      await checkMovesPlayhead(key, -1)(conclave, page);
    await checkMovesPlayhead('ArrowRight', 1)(conclave, page);
  },
  storyBack: checkMovesPlayhead('ArrowLeft', -1),
  eventForward: checkStepsOneEvent('.', 1),
  eventBack: checkStepsOneEvent(',', -1),
  beatForward: async (conclave, page) => {
    await checkMovesPlayhead('Shift+ArrowRight', 1)(conclave, page);
    await checkMovesPlayhead('PageDown', 1)(conclave, page);
  },
  beatBack: async (conclave, page) => {
    await checkMovesPlayhead('Shift+ArrowLeft', -1)(conclave, page);
    await checkMovesPlayhead('PageUp', -1)(conclave, page);
  },
  nextReign: async (conclave, page) => {
    await press(page, 'Home');
    await expect(conclave.leaders).toHaveCount(0);
    await press(page, 'n');
    await expect(conclave.leaders).toHaveCount(1);
  },
  toStart: async (conclave, page) => {
    await press(page, 'Home');
    await conclave.expectMs(0);
  },
  toEnd: checkMovesPlayhead('End', 1),
  faster: async (_conclave, page) => {
    const before = await readSpeed(page);
    await press(page, '+');
    await expect.poll(() => readSpeed(page)).toBeGreaterThan(before);
  },
  slower: async (_conclave, page) => {
    const before = await readSpeed(page);
    await press(page, '-');
    await expect.poll(() => readSpeed(page)).toBeLessThan(before);
  },
  autoPace: async (conclave, page) => {
    await expect(conclave.speed).not.toHaveText('Speed: Automatic');
    await press(page, '0');
    await expect(conclave.speed).toHaveText('Speed: Automatic');
  },
  hold: async (conclave, page) => {
    await press(page, 'w');
    await expect(page.getByRole('heading', { name: 'What happens next?' })).toBeVisible();
    await press(page, 'w');
    await expect.poll(() => conclave.getUserCommands().length).toBe(2);
    await press(page, 'Escape');
    await press(page, 'u');
    await press(page, 'u');
  },
  replay: async (conclave, page) => {
    await press(page, 'r');
    await conclave.expectPlaying(true);
    await expect.poll(() => conclave.ms()).toBeLessThan(800);
    await press(page, 'Space');
  },
  newSeed: async (conclave, page) => {
    const getSeed = (): unknown => conclave.getLinkInUrl()?.document['seed'];
    const before = getSeed();
    await press(page, 'Shift+R');
    await expect.poll(getSeed).not.toBe(before);
    await press(page, 'u');
    await conclave.expectSeed(before);
  },
};

const DIGITS = ['1', '2', '3', '4', '5'] as const;

const NODES: Readonly<Record<string, ShortcutCheck>> = {
  ...Object.fromEntries(
    DIGITS.map((digit): [string, ShortcutCheck] => [
      `select${digit}`,
      async (conclave, page) => {
        await press(page, digit);
        await expect(conclave.node(`n${digit}`)).toHaveAttribute('aria-pressed', 'true');
      },
    ]),
  ),
  crash: async (conclave, page) => {
    await press(page, '2');
    await expect(conclave.node('n2')).toHaveAttribute('aria-pressed', 'true');
    await press(page, 'c');
    await expect(conclave.node('n2')).toHaveAccessibleName('n2: crashed');
    await press(page, 'c');
    await expect(conclave.node('n2')).not.toHaveAccessibleName('n2: crashed');
  },
  pause: async (conclave, page) => {
    await press(page, 'p');
    await expect(conclave.node('n2')).toHaveAccessibleName(/, paused/);
    await press(page, 'p');
    await expect(conclave.node('n2')).not.toHaveAccessibleName(/, paused/);
  },
  timeout: async (conclave, page) => {
    await press(page, 't');
    await expect(conclave.node('n2')).toHaveAccessibleName(/candidate/);
  },
  acts: async (_conclave, page) => {
    await press(page, 'm');
    await expect(page.getByRole('menu')).toBeVisible();
    await press(page, 'Escape');
    await expect(page.getByRole('menu')).toHaveCount(0);
  },
  move: async (conclave, page) => {
    const before = await conclave.getNodeCenter('n2');
    await press(page, 'Shift+M');
    await press(page, 'ArrowRight');
    await press(page, 'ArrowRight');
    await press(page, 'Enter');
    await expect.poll(async () => (await conclave.getNodeCenter('n2')).x).not.toBe(before.x);
  },
  zoom: async (_conclave, page) => {
    await press(page, 'z');
    const resetButton = page.getByRole('button', { name: /reset zoom/i });
    await expect(resetButton).toBeVisible();
    await press(page, 'z');
    await expect(resetButton).toHaveCount(0);
  },
};

const NETWORK: Readonly<Record<string, ShortcutCheck>> = {
  linkTo: async (_conclave, page) => {
    await press(page, 'l');
    await expect(page.getByRole('menu')).toBeVisible();
    await press(page, 'Escape');
    await press(page, 'Escape');
    await expect(page.getByRole('menu')).toHaveCount(0);
  },
  network: checkOpensDialog('a', 'Network settings'),
  message: async (_conclave, page) => {
    await press(page, 'e');
    const card = page.getByRole('region', { name: /^Message n\d>n\d#\d+/ });
    await expect(card).toBeVisible();
    await press(page, 'Escape');
    await expect(card).toHaveCount(0);
  },
  knife: async (conclave, page) => {
    await press(page, 'k');
    await expect(conclave.button('Cancel drawing')).toBeVisible();
    await press(page, 'k');
    await expect(conclave.button('Partition')).toBeVisible();
  },
  ...Object.fromEntries(
    DIGITS.map((digit): [string, ShortcutCheck] => [
      `gather${digit}`,
      async (conclave, page) => {
        const node = conclave.stage.locator(`[data-node=n${digit}]`);
        const before = await node.getAttribute('class');
        await press(page, `Shift+Digit${digit}`);
        await expect(node).not.toHaveAttribute('class', before ?? '');
        await press(page, `Shift+Digit${digit}`);
      },
    ]),
  ),
  cut: async (conclave, page) => {
    await press(page, 'Shift+Digit1');
    await press(page, 'Shift+Digit2');
    await press(page, 'k');
    await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
    await press(page, 'Enter');
    await expect(conclave.button('Heal')).toBeEnabled();
  },
  heal: async (conclave, page) => {
    await press(page, 'h');
    await expect(conclave.button('Heal')).toBeDisabled();
  },
};

const PAGE: Readonly<Record<string, ShortcutCheck>> = {
  undo: async (conclave, page) => {
    const old = await conclave.leader();
    for (const key of ['u', 'Control+z']) {
      await press(page, 'c');
      await expect(conclave.node(old)).toHaveAccessibleName(`${old}: crashed`);
      await press(page, key);
      await expect(conclave.node(old)).not.toHaveAccessibleName(`${old}: crashed`);
    }
  },
  redo: async (conclave, page) => {
    const old = await conclave.leader();
    for (const key of ['Shift+U', 'Control+Shift+Z', 'Control+y']) {
      await press(page, key);
      await expect(conclave.node(old)).toHaveAccessibleName(`${old}: crashed`);
      await press(page, 'u');
      await expect(conclave.node(old)).not.toHaveAccessibleName(`${old}: crashed`);
    }
  },
  done: async (_conclave, page) => {
    const title = page.getByRole('heading', { name: 'Your actions' });
    await press(page, 'd');
    await expect(title).toBeVisible();
    await press(page, 'd');
    await expect(title).toHaveCount(0);
  },
  palette: checkOpensDialog('Control+k', 'Search commands'),
  share: checkOpensDialog('s', 'Share this run'),
  compare: checkOpensDialog('v', 'Compare'),
  present: async (_conclave, page) => {
    const title = getAlgorithmPicker(page);
    await press(page, 'f');
    await expect(title).toBeHidden();
    await press(page, 'f');
    await expect(title).toBeVisible();
  },
  notes: async (_conclave, page) => {
    const [notes] = await Promise.all([page.context().waitForEvent('page'), press(page, 'o')]);
    await expect(notes).toHaveTitle(/^Speaker notes: Raft/);
    await notes.close();
  },
  glossary: async (conclave, page) => {
    await press(page, 'Shift+G');
    await expect(conclave.dialog).toBeVisible();
    await press(page, 'Escape');
    await expect(conclave.dialog).toHaveCount(0);
  },
  keys: checkOpensDialog('?', 'Shortcuts'),
  escape: async (conclave, page) => {
    await press(page, '3');
    await expect(conclave.node('n3')).toHaveAttribute('aria-pressed', 'true');
    await press(page, 'Escape');
    await expect(conclave.node('n3')).toHaveAttribute('aria-pressed', 'false');
    await conclave.openPanel('Why');
    await expect(conclave.details).toBeVisible();
    await press(page, 'Escape');
    await expect(conclave.details).toHaveCount(0);
  },
  plainLabels: async (conclave, page) => {
    const { fragment } = await findMomentInClusterState('election', 'raft', 5);
    await conclave.openWithFullLoad(fragment);
    await expect(conclave.stage).toContainText('RequestVote');
    await press(page, 'Shift+N');
    await expect(conclave.stage).toContainText('Vote for me?');
    // The setting survives a reload, and can be turned off in Settings.
    await conclave.openWithFullLoad(fragment);
    await expect(conclave.stage).toContainText('Vote for me?');
    await conclave.button('Settings').click();
    await conclave.dialog.getByLabel('Plain message labels').uncheck();
    await page.keyboard.press('Escape');
    await expect(conclave.stage).toContainText('RequestVote');
  },
};

/**
 * Matches the shortcuts that other test files cover: those for the time dialogs and the lesson
 * editor.
 */
const TESTED_ELSEWHERE = /^(goTo|stops|loop|addToLesson)/;

test('every shortcut has a check', () => {
  const checked = new Set([TIME, NODES, NETWORK, PAGE].flatMap((group) => Object.keys(group)));
  const shortcutIds = pageActionList
    .filter(({ id, keys }) => keys.length > 0 && !TESTED_ELSEWHERE.test(id))
    // These runs have five nodes, so the per-node shortcuts are checked for the digits 1 to 5.
    .flatMap(({ id }) => (/^(select|gather)$/.test(id) ? [1, 2, 3, 4, 5].map((n) => id + n) : id));
  expect(shortcutIds.filter((id) => !checked.has(id))).toEqual([]);
  expect([...checked].filter((id) => !shortcutIds.includes(id))).toEqual([]);
});

for (const [name, group] of [
  ['time', TIME],
  ['nodes', NODES],
  ['network', NETWORK],
  ['page', PAGE],
] as const) {
  test(`the ${name} shortcuts work`, async ({ page }) => {
    test.slow();
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
    for (const [id, check] of Object.entries(group)) {
      await test.step(id, () => check(conclave, page));
    }
  });
}

test('the Shortcuts dialog lists all page and timeline shortcuts, and the mouse and touch gestures', async ({
  page,
}) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await press(page, '?');
  await expect(conclave.dialog.getByRole('heading', { name: 'Mouse and touch' })).toBeVisible();
  const shown = await conclave.dialog.locator('kbd').allTextContents();
  const pageShortcuts = pageActionList.flatMap((act) => {
    const { shown: key, alternative } = formatShortcut(act);
    return [key, alternative].filter((one) => one !== '');
  });
  const expected = [...pageShortcuts, ...TIMELINE_KEYS.map(({ shown: key }) => key)];
  expect(expected.filter((key) => !shown.includes(key))).toEqual([]);
  expect(shown).toContain('1 … 9');
  for (const name of ['Playback', 'Nodes', 'Network', 'Mouse and touch', 'General']) {
    await expect(conclave.dialog.getByRole('heading', { name, exact: true })).toBeVisible();
  }
  await expect(conclave.dialog).toContainText('Right-click or long-press');
  const unnamed = await conclave.dialog.locator('dd').allTextContents();
  expect(unnamed.filter((words) => words.trim() === '' || words.includes('.'))).toEqual([]);
});

test('shortcuts are ignored in fields, menus and sliders', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const letters = ['c', 'p', 'h', '2'];
  const expectNoEffect = async (where: string): Promise<void> => {
    await expect(conclave.leaders, where).toHaveCount(1);
    expect(await conclave.getNodeLabels(), where).not.toContainEqual(
      expect.stringMatching(/paused|crashed/),
    );
    await expect(conclave.node('n2'), where).toHaveAttribute('aria-pressed', 'false');
  };
  const seed = await conclave.openSeedField();
  await seed.focus();
  for (const letter of letters) await press(page, letter);
  await seed.fill('3');
  await press(page, 'Escape');
  await expectNoEffect('a field');
  await conclave.leaderBar.focus();
  for (const letter of letters) await press(page, letter);
  await expectNoEffect('the slider');
  await page.getByRole('heading', { level: 1 }).click();
  await press(page, '3');
  await press(page, 'm');
  await expect(page.getByRole('menu')).toBeVisible();
  for (const letter of ['2', 'h']) await press(page, letter);
  await expectNoEffect('a menu');
});
