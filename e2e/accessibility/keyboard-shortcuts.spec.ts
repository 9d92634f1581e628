/**
 * Tests that every shortcut does what the Shortcuts dialog says. Adding a shortcut without a check
 * here fails the first test.
 */
import type { Page } from 'playwright/test';
import { pageActionList } from '../../src/ui/state/actions/pageActions';
import { getAlgorithmPicker } from '../support/algorithmPicker';
import { formatShortcut } from '../../src/ui/lib/keyboardShortcuts';
import { ClusterAppearance } from '../support/clusterAppearance';
import { ClusterView, PartitionControls } from '../support/clusterViewPageObject';
import type { ConclavePage } from '../support/conclavePageObject';
import { MessageCard, HeldMessages } from '../support/faultsPageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { FaultEditor } from '../support/faultsPageObject';
import { FirstScreen, getDialogHeading } from '../support/firstScreenPageObject';
import { waitForPaint } from '../support/geometry';
import { clearFocus } from '../support/keyboardFocus';
import { LeaderBar } from '../support/leaderBarPageObject';
import { openRaftRun } from '../support/openRun';
import { openMoment } from '../support/openRunInPlace';
import { PlaybackControls } from '../support/playbackPageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { toFrame } from '../support/runMomentShareLinks';
import { PresentationPage } from '../support/presentationPageObject';
import { SettingsDialog } from '../support/settingsPageObject';
import { SHORTCUT_TABS, ShortcutsDialog } from '../support/shortcutsPageObject';
import { StepsPage } from '../support/stepsPageObject';
import { TextAlternativePage } from '../support/textAlternativePageObject';

type ShortcutCheck = (conclave: ConclavePage, page: Page) => Promise<void>;

const getSelectedNodes = (conclave: ConclavePage) => new ClusterAppearance(conclave).selectedNodes;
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
    const event = (): Promise<number> => new TextAlternativePage(page).readEvent();
    const before = await event();
    await press(page, key);
    await expect.poll(event, { message: key }).toBe(before + direction);
  };
}

function checkOpensDialog(key: string, heading: string): ShortcutCheck {
  return async (conclave, page) => {
    await press(page, key);
    await expect(getDialogHeading(conclave, heading)).toBeVisible();
    await press(page, 'Escape');
    await expect(conclave.dialog).toHaveCount(0);
  };
}

/** Returns the speed as a multiple of real time. */
async function readSpeed(conclave: ConclavePage): Promise<number> {
  const text = (await new PlaybackControls(conclave).pace.textContent()) ?? '';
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
    // Go back to the first election, because a stable cluster has no further step.
    for (const key of ['PageUp', 'ArrowLeft', 'ArrowLeft'])
      await checkMovesPlayhead(key, -1)(conclave, page);
    await checkMovesPlayhead('ArrowRight', 1)(conclave, page);
  },
  storyBack: checkMovesPlayhead('ArrowLeft', -1),
  eventForward: checkStepsOneEvent('.', 1),
  eventBack: checkStepsOneEvent(',', -1),
  skipForward: async (conclave, page) => {
    await press(page, 'Home');
    await checkMovesPlayhead('Shift+ArrowRight', 1)(conclave, page);
  },
  skipBack: async (conclave, page) => {
    await checkMovesPlayhead('Shift+ArrowLeft', -1)(conclave, page);
    await checkMovesPlayhead('PageDown', 1)(conclave, page);
  },
  next: async (conclave, page) => {
    await press(page, 'Home');
    await checkMovesPlayhead('PageDown', 1)(conclave, page);
  },
  back: async (conclave, page) => {
    await checkMovesPlayhead('PageUp', -1)(conclave, page);
    await checkMovesPlayhead('PageDown', 1)(conclave, page);
  },
  nextLeader: async (conclave, page) => {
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
  faster: async (conclave, page) => {
    const before = await readSpeed(conclave);
    await press(page, '+');
    await expect.poll(() => readSpeed(conclave)).toBeGreaterThan(before);
  },
  slower: async (conclave, page) => {
    const before = await readSpeed(conclave);
    await press(page, '-');
    await expect.poll(() => readSpeed(conclave)).toBeLessThan(before);
  },
  autoPace: async (conclave, page) => {
    await expect(conclave.speed).not.toHaveAccessibleName('Speed: Automatic');
    await press(page, '0');
    await expect(conclave.speed).toHaveAccessibleName('Speed: Automatic');
  },
  hold: async (conclave, page) => {
    await press(page, 'w');
    await expect(new HeldMessages(conclave).bar).toBeVisible();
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
        await conclave.expectSelected(`n${digit}`);
      },
    ]),
  ),
  crash: async (conclave, page) => {
    await press(page, '2');
    await conclave.expectSelected('n2');
    await press(page, 'c');
    await conclave.expectCrashed('n2');
    await press(page, 'c');
    await conclave.expectCrashed('n2', false);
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
  acts: async (conclave, page) => {
    await press(page, 'm');
    await expect(new FirstScreen(conclave).menus).toBeVisible();
    await press(page, 'Escape');
    await expect(new FirstScreen(conclave).menus).toHaveCount(0);
  },
  move: async (conclave, page) => {
    const before = await conclave.getNodeCenter('n2');
    await press(page, 'Shift+M');
    await press(page, 'ArrowRight');
    await press(page, 'ArrowRight');
    await press(page, 'Enter');
    await expect.poll(async () => (await conclave.getNodeCenter('n2')).x).not.toBe(before.x);
  },
  zoom: async (conclave, page) => {
    await press(page, 'z');
    const resetButton = new ClusterView(conclave).resetZoom;
    await expect(resetButton).toBeVisible();
    await press(page, 'z');
    await expect(resetButton).toHaveCount(0);
  },
};

const NETWORK: Readonly<Record<string, ShortcutCheck>> = {
  linkTo: async (conclave, page) => {
    await press(page, 'l');
    await expect(new FirstScreen(conclave).menus).toBeVisible();
    await press(page, 'Escape');
    await press(page, 'Escape');
    await expect(new FirstScreen(conclave).menus).toHaveCount(0);
  },
  network: checkOpensDialog('a', 'Network settings'),
  message: async (conclave, page) => {
    await press(page, 'e');
    const card = new MessageCard(conclave).card;
    await expect(card).toBeVisible();
    await press(page, 'Escape');
    await expect(card).toHaveCount(0);
  },
  ...Object.fromEntries(
    DIGITS.map((digit): [string, ShortcutCheck] => [
      `gather${digit}`,
      async (conclave, page) => {
        const getStyle = () => new ClusterAppearance(conclave).getNodeStyle(`n${digit}`);
        const before = await getStyle();
        await press(page, `Shift+Digit${digit}`);
        await expect.poll(getStyle).not.toBe(before);
        await press(page, `Shift+Digit${digit}`);
      },
    ]),
  ),
  partition: async (conclave, page) => {
    await press(page, 'Shift+Digit1');
    await press(page, 'Shift+Digit2');
    await press(page, 'k');
    await expect(new PartitionControls(conclave).heal).toBeEnabled();
  },
  heal: async (conclave, page) => {
    await press(page, 'h');
    await expect(new PartitionControls(conclave).heal).toBeHidden();
  },
};

const PAGE: Readonly<Record<string, ShortcutCheck>> = {
  undo: async (conclave, page) => {
    const old = await conclave.leader();
    for (const key of ['u', 'ControlOrMeta+z']) {
      await press(page, 'c');
      await conclave.expectCrashed(old);
      await press(page, key);
      await conclave.expectCrashed(old, false);
    }
  },
  redo: async (conclave, page) => {
    const old = await conclave.leader();
    for (const key of ['Shift+U', 'ControlOrMeta+Shift+Z', 'ControlOrMeta+y']) {
      await press(page, key);
      await conclave.expectCrashed(old);
      await press(page, 'u');
      await conclave.expectCrashed(old, false);
    }
  },
  steps: async (conclave, page) => {
    const { list } = new StepsPage(conclave);
    await press(page, 'Shift+S');
    await expect(list).toBeFocused();
    await press(page, 'Shift+S');
    await expect(list).toHaveCount(0);
    await clearFocus(page);
  },
  done: async (conclave, page) => {
    const { card } = new FaultEditor(conclave);
    await press(page, 'd');
    await expect(card).toBeVisible();
    await press(page, 'd');
    await expect(card).toHaveCount(0);
    await press(page, 'Shift+S');
    await clearFocus(page);
  },
  palette: checkOpensDialog('ControlOrMeta+k', 'Search'),
  share: checkOpensDialog('s', 'Share this run'),
  compare: checkOpensDialog('v', 'Compare'),
  present: async (_conclave, page) => {
    const title = getAlgorithmPicker(page);
    await press(page, 'f');
    await expect(title).toBeHidden();
    await press(page, 'f');
    await expect(title).toBeVisible();
  },
  notes: async (conclave) => {
    const notes = await new PresentationPage(conclave).openSpeakerNotes();
    await expect(notes.page).toHaveTitle(/^Speaker notes: Raft/);
    await notes.page.close();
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
    await conclave.expectSelected('n3');
    await press(page, 'Escape');
    await expect(getSelectedNodes(conclave)).toHaveCount(0);
    await conclave.openPanel('Steps');
    await expect(conclave.details).toBeVisible();
    await press(page, 'Escape');
    await expect(conclave.details).toHaveCount(0);
  },
  whatIf: async (_, page) => {
    await press(page, 'i');
    await expect(page.getByRole('slider', { name: 'Nodes' })).toBeVisible();
    await press(page, 'Escape');
    await expect(page.getByRole('slider', { name: 'Nodes' })).toHaveCount(0);
  },
  plainLabels: async (conclave, page) => {
    const moment = await toFrame(await findMomentInClusterState('election', 'raft', 5));
    await openMoment(conclave, moment);
    await expect(conclave.stage).toContainText('RequestVote');
    await press(page, 'Shift+N');
    await expect(conclave.stage).toContainText('Vote for me?');
    // The setting survives a reload, and can be turned off in Settings.
    await conclave.openWithFullLoad(moment.fragment);
    await expect(conclave.stage).toContainText('Vote for me?');
    await (
      await new SettingsDialog(conclave).open('Cluster')
    )
      .flag('Plain message labels')
      .uncheck();
    await page.keyboard.press('Escape');
    await expect(conclave.stage).toContainText('RequestVote');
  },
};

/**
 * Matches the shortcuts that other test files cover: those for the time dialogs, the lesson
 * editor, branches and Quiz me.
 */
const TESTED_ELSEWHERE = /^(goTo|stops|loop|addToLesson|leaveBranch|quizMe)/;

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
  test(`the ${name} shortcuts work`, FULL, async ({ page }) => {
    const conclave = await openRaftRun(page, 'rest');
    for (const [id, check] of Object.entries(group)) {
      await test.step(id, () => check(conclave, page));
    }
  });
}

test(
  'shortcuts are listed, are ignored in fields, and can be turned off',
  FULL,
  async ({ page }) => {
    const conclave = await openRaftRun(page, 'rest');
    const shortcuts = new ShortcutsDialog(conclave);
    const expectNoEffect = async (where: string): Promise<void> => {
      await waitForPaint(page);
      await expect(conclave.leaders, where).toHaveCount(1);
      expect(await conclave.getNodeLabels(), where).not.toContainEqual(
        expect.stringMatching(/paused|crashed/),
      );
      await expect(getSelectedNodes(conclave).and(conclave.node('n2')), where).toHaveCount(0);
    };

    await test.step('fields, sliders and menus ignore shortcuts', async () => {
      const letters = ['c', 'p', 'h', '2'];
      const seed = await conclave.openSeedField();
      await seed.focus();
      for (const letter of letters) await press(page, letter);
      await seed.fill('3');
      await press(page, 'Escape');
      await expectNoEffect('a field');
      await conclave.leaderBar.focus();
      for (const letter of letters) await press(page, letter);
      await expectNoEffect('the slider');
      await clearFocus(page);
      await press(page, '3');
      await press(page, 'm');
      await expect(new FirstScreen(conclave).menus).toBeVisible();
      for (const letter of ['2', 'h']) await press(page, letter);
      await expectNoEffect('a menu');
      await press(page, 'Escape');
    });

    await test.step('the dialog lists all shortcuts, and the gestures', async () => {
      await shortcuts.open();
      const shown: string[] = [];
      const descriptions: string[] = [];
      for (const [tab, headings] of Object.entries(SHORTCUT_TABS)) {
        await conclave.openDialogTab(tab);
        for (const name of headings) await expect(getDialogHeading(conclave, name)).toBeVisible();
        shown.push(...(await shortcuts.keys.allTextContents()));
        descriptions.push(...(await shortcuts.descriptions.allTextContents()));
      }
      const pageShortcuts = pageActionList.flatMap((action) => {
        const { shown: key, alternative } = formatShortcut(action);
        return [key, alternative].filter((one) => one !== '');
      });
      const expected = [...pageShortcuts, '1 … 9'];
      expect(expected.filter((key) => !shown.includes(key))).toEqual([]);
      await conclave.openDialogTab('Gestures');
      await expect(conclave.dialog).toContainText('Right-click or long-press');
      // A missing translation would show its key, which contains a dot.
      expect(descriptions.filter((text) => text.trim() === '' || text.includes('.'))).toEqual([]);
    });

    await test.step('with single-key shortcuts off, a letter does nothing and an arrow still works', async () => {
      await conclave.openDialogTab('Playback');
      await shortcuts.singleKeys.uncheck();
      await press(page, 'Escape');
      await expect(conclave.dialog).toHaveCount(0);
      await clearFocus(page);
      await press(page, 'c');
      await expectNoEffect('turned off');
      await checkMovesPlayhead('Shift+ArrowLeft', -1)(conclave, page);
    });
  },
);

test(
  'shortcuts repeat, and work on a checkbox, with AltGr and from a remote',
  FULL,
  async ({ page }) => {
    const conclave = await openRaftRun(page, 'rest');
    const steps = await new StepsPage(conclave).open();
    await clearFocus(page);
    const start = await conclave.event();
    const expectEvent = (offset: number) =>
      expect.poll(() => conclave.event()).toBe(start + offset);
    const dispatch = (init: object) => page.dispatchEvent('body', 'keydown', init);

    for (let count = 0; count < 3; count++) await page.keyboard.down(',');
    await page.keyboard.up(',');
    await expectEvent(-3);

    await steps.filterButton.click();
    await steps.everyEvent.focus();
    await press(page, '.');
    await expectEvent(-2);

    await steps.search.pressSequentially('c.,,');
    await expect(steps.search).toHaveValue('c.,,');
    await dispatch({ key: '.', code: '' });
    await expectEvent(-1);

    await dispatch({ key: '[', code: 'Digit8', modifierAltGraph: true });
    await expect(new LeaderBar(conclave).loopHandles).not.toHaveCount(0);
  },
);
