/**
 * Applies every fault by mouse and by keyboard, and checks that the page shows it and that the
 * share link replays it exactly.
 */
import type { Locator, Page } from 'playwright/test';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import type { MenuItemName } from '../support/menuHelpers';
import {
  selectMenuPathByMouse,
  selectMenuPathByKeyboard,
  openLinkMenuByKeyboard,
  openLinkMenuByMouse,
  openNodeMenuByKeyboard,
  openNodeMenuByMouse,
} from '../support/menuHelpers';
import { expectUrlReplaysRun } from '../support/expectUrlReplaysRun';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

type ExpectedCommand = Readonly<Record<string, unknown>>;

/** The leader in this run. */
const LEADER = 'n3';
const NODE = 'n2';
const OTHER = 'n4';

async function openSteadyRun(page: Page): Promise<ConclavePage> {
  const conclave = new ConclavePage(page);
  const view = { messages: 'all' } as const;
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5, { view })).fragment);
  await conclave.expectLeader(LEADER);
  return conclave;
}

/** A fault that is applied through a node or link menu, and its expected effect. */
interface Fault {
  readonly path: readonly MenuItemName[];
  readonly expectedCommand: ExpectedCommand;
  /** The expected accessible name of the node, or the expected caption. */
  readonly seen: { readonly node: RegExp } | { readonly says: RegExp };
}

const NODE_FAULTS: readonly Fault[] = [
  {
    path: ['Clock', '10% fast'],
    expectedCommand: { do: 'clock', node: NODE, ppm: 100_000 },
    seen: { node: /, fast clock$/ },
  },
  {
    path: ['Clock', '50% slow'],
    expectedCommand: { do: 'clock', node: NODE, ppm: -500_000 },
    seen: { node: /, slow clock$/ },
  },
  {
    path: ['Clock', 'jump forward 1000 ms (no effect here)'],
    expectedCommand: { do: 'clock', node: NODE, jumpMs: 1000 },
    seen: { says: /n2's clock jumps forward/ },
  },
  {
    path: ['Client request', 'get x'],
    expectedCommand: { do: 'request', node: NODE, op: { get: 'x' } },
    seen: { says: /n2/ },
  },
  {
    path: ['One-way partition', 'Drop incoming messages'],
    expectedCommand: { do: 'cut', from: ['n1', 'n3', 'n4', 'n5'], to: NODE, oneWay: true },
    seen: { says: /n2.*cut|cut.*n2/i },
  },
  {
    path: ['Fire a timer', /^election timer/],
    expectedCommand: { do: 'timeout', node: NODE },
    seen: { node: /^n2: candidate/ },
  },
  {
    path: ['Pause and resume', 'handle messages first'],
    expectedCommand: { do: 'pause', node: NODE, resumeFirst: 'messages' },
    seen: { node: /, paused$/ },
  },
  {
    path: ['Crash and wipe disk'],
    expectedCommand: { do: 'wipe', node: NODE },
    seen: { node: /^n2: crashed, disk wiped$/ },
  },
];

const LINK_FAULTS: readonly Fault[] = [
  {
    path: ['Cut', `only ${NODE} → ${OTHER}`],
    expectedCommand: { do: 'cut', from: NODE, to: OTHER, oneWay: true },
    seen: { says: /The link from n2 to n4 is cut/ },
  },
  {
    path: ['Reconnect', 'both directions'],
    expectedCommand: { do: 'join', from: NODE, to: OTHER },
    seen: { says: /(is|are) restored/ },
  },
  {
    path: ['Message loss', '50%'],
    expectedCommand: { do: 'set', link: { from: NODE, to: OTHER, loss: 0.5 } },
    seen: { says: /between n2 and n4 are lost 50% of the time/ },
  },
  {
    path: ['Delay', '200 ms'],
    expectedCommand: { do: 'set', link: { from: NODE, to: OTHER, delayMs: 200 } },
    seen: { says: /between n2 and n4 take 200 ms/ },
  },
  {
    path: ['Duplication', '50%'],
    expectedCommand: { do: 'set', link: { from: NODE, to: OTHER, duplicate: 0.5 } },
    seen: { says: /between n2 and n4 are duplicated 50% of the time/ },
  },
  {
    path: ['Ordering', 'in order (FIFO)'],
    expectedCommand: { do: 'set', link: { from: NODE, to: OTHER, fifo: true } },
    seen: { says: /between n2 and n4 arrive in order/ },
  },
  {
    path: ['Block messages', 'AppendEntries'],
    expectedCommand: {
      do: 'block',
      types: ['AppendEntries'],
      from: [NODE, OTHER],
      to: [NODE, OTHER],
    },
    seen: { says: /AppendEntries messages are blocked/ },
  },
  {
    path: ['Unblock messages', /^AppendEntries/],
    expectedCommand: { do: 'unblock', types: ['AppendEntries'] },
    seen: { says: /AppendEntries messages are no longer blocked/ },
  },
];

const INPUT_METHODS = ['mouse', 'keyboard'] as const;

// These tests perform many actions in sequence, which takes a while on a slow machine.
test.slow();

/**
 * Injects each fault through the menu that `open` opens, then checks that the share link replays
 * the faults.
 */
async function applyFaults(
  conclave: ConclavePage,
  faults: readonly Fault[],
  open: () => Promise<void>,
  selectPath: (page: Page, path: readonly MenuItemName[]) => Promise<void>,
): Promise<void> {
  for (const { path, seen } of faults) {
    await test.step(path.join(', '), async () => {
      await open();
      await selectPath(conclave.page, path);
      if ('node' in seen) await expect(conclave.node(NODE)).toHaveAccessibleName(seen.node);
      else await expect(conclave.caption).toContainText(seen.says);
    });
    await conclave.page.keyboard.press('Escape');
  }
  await expectUrlReplaysRun(
    conclave,
    faults.map(({ expectedCommand: command }) => command),
  );
}

for (const way of INPUT_METHODS) {
  const [node, link, selectPath] =
    way === 'mouse'
      ? [openNodeMenuByMouse, openLinkMenuByMouse, selectMenuPathByMouse]
      : [openNodeMenuByKeyboard, openLinkMenuByKeyboard, selectMenuPathByKeyboard];

  test(`applies every node fault by ${way}`, FULL, async ({ page }) => {
    const conclave = await openSteadyRun(page);
    await applyFaults(conclave, NODE_FAULTS, () => node(conclave, NODE), selectPath);
  });

  test(`applies every link fault by ${way}`, FULL, async ({ page }) => {
    const conclave = await openSteadyRun(page);
    await applyFaults(conclave, LINK_FAULTS, () => link(conclave, NODE, OTHER), selectPath);
  });
}

/**
 * Each entry has the button that injects a message fault, the expected command and the expected
 * caption.
 */
const MESSAGE_FAULTS = [
  { button: 'Duplicate', expectedCommand: { do: 'duplicate' }, says: /is duplicated/ },
  { button: 'Delay by', expectedCommand: { do: 'delay', byMs: 50 }, says: /is delayed by 50 ms/ },
  { button: 'Drop', expectedCommand: { do: 'drop' }, says: /dropped manually/ },
  { button: 'Deliver now', expectedCommand: { do: 'deliver' }, says: /n\d/ },
] as const;

function getMessageCard(page: Page): Locator {
  return page.getByRole('region', { name: /^Message n\d>n\d#\d+/ });
}

test('applies every message fault by mouse', FULL, async ({ page }) => {
  const conclave = await openSteadyRun(page);
  for (const [index, { button, says }] of MESSAGE_FAULTS.entries()) {
    const word = conclave.stage.getByText(/^(AppendEntries(Reply)?|AER?)$/).locator('visible=true');
    const pill = await word.nth(index % (await word.count())).boundingBox();
    if (pill === null) throw new Error('no message is drawn');
    await page.mouse.click(pill.x + pill.width / 2, pill.y + pill.height / 2);
    await getMessageCard(page).getByRole('button', { name: button, exact: true }).click();
    await expect(getMessageCard(page)).toHaveCount(0);
    await expect(conclave.caption).toContainText(says);
  }
  await expectUrlReplaysRun(
    conclave,
    MESSAGE_FAULTS.map(({ expectedCommand: command }) => command),
  );
});

test('applies every message fault by keyboard', FULL, async ({ page }) => {
  const conclave = await openSteadyRun(page);
  for (const { button, says } of MESSAGE_FAULTS) {
    await page.keyboard.press('e');
    await expect(getMessageCard(page)).toBeFocused();
    const target = getMessageCard(page).getByRole('button', { name: button, exact: true });
    await expect(target).toBeVisible();
    for (let presses = 0; presses < 8; presses += 1) {
      if (await target.evaluate((one) => one === document.activeElement)) break;
      await page.keyboard.press('Tab');
    }
    await expect(target).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(getMessageCard(page)).toHaveCount(0);
    await expect(conclave.caption).toContainText(says);
  }
  await expectUrlReplaysRun(
    conclave,
    MESSAGE_FAULTS.map(({ expectedCommand: command }) => command),
  );
});

/** Fills in and submits the Network settings dialog. */
async function fillNetworkSettings(conclave: ConclavePage): Promise<void> {
  const { dialog, page } = conclave;
  await dialog.getByRole('textbox', { name: 'Message loss in percent' }).fill('20');
  await dialog.getByRole('textbox', { name: 'Minimum delay in ms' }).fill('20');
  await dialog.getByRole('textbox', { name: 'Maximum delay in ms' }).fill('40');
  await page.keyboard.press('Enter');
  await expect(dialog).toHaveCount(0);
}

const ALL_LINKS = { do: 'set', network: { loss: 0.2, delayMs: [20, 40] } };

test('changes the settings of all links by mouse', FULL, async ({ page }) => {
  const conclave = await openSteadyRun(page);
  await openLinkMenuByMouse(conclave, NODE, OTHER);
  await page.getByRole('menuitem', { name: /^Network settings/ }).click();
  await conclave.dialog.getByRole('combobox', { name: 'Links' }).selectOption('All links');
  await fillNetworkSettings(conclave);
  await expectUrlReplaysRun(conclave, [ALL_LINKS]);
});

test(
  'changes the settings of all links by keyboard, and rejects an invalid value',
  FULL,
  async ({ page }) => {
    const conclave = await openSteadyRun(page);
    await page.keyboard.press('a');
    const loss = conclave.dialog.getByRole('textbox', { name: 'Message loss in percent' });
    await loss.fill('101');
    await page.keyboard.press('Enter');
    await expect(conclave.dialog.getByRole('status')).toContainText('between 0% and 100%');
    await fillNetworkSettings(conclave);
    await expectUrlReplaysRun(conclave, [ALL_LINKS]);
  },
);

test('T forces a timeout, and a paused run shows it immediately', async ({ page }) => {
  const conclave = await openSteadyRun(page);
  await page.keyboard.press('2');
  await page.keyboard.press('t');
  await expect(conclave.node(NODE)).toHaveAccessibleName(/candidate/);
  await expectUrlReplaysRun(conclave, [{ do: 'timeout', node: NODE }]);
});

test('changes the disk, clock and crashed inbox settings', FULL, async ({ page }) => {
  // Reduced motion disables autoplay, so the new run stays paused at its first leader.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const conclave = await openSteadyRun(page);
  await conclave.button('Settings').click();
  const { dialog } = conclave;
  await dialog
    .getByRole('combobox', { name: 'A message sent to a crashed node' })
    .selectOption('is queued until the node restarts');
  await dialog.getByRole('combobox', { name: 'Initial timers' }).selectOption('random');
  await dialog.getByRole('textbox', { name: 'Minimum disk write time in ms' }).fill('1');
  await dialog.getByRole('textbox', { name: 'Maximum disk write time in ms' }).fill('3');
  await dialog.getByRole('textbox', { name: 'Clock drift of n2 in percent' }).fill('10');
  await dialog.getByRole('button', { name: 'Apply and restart' }).click();
  await expect(dialog).toHaveCount(0);
  await expect
    .poll(() => conclave.getLinkInUrl()?.document)
    .toMatchObject({
      network: { crashedInbox: 'kept' },
      disk: { writeMs: [1, 3] },
      clocks: { n2: { ppm: 100_000 } },
      initial: { timers: 'random' },
    });
  await expect(conclave.node(NODE)).toHaveAccessibleName(/fast clock/);
  await conclave.expectPlaying(false);
  await expectUrlReplaysRun(conclave, []);
});
