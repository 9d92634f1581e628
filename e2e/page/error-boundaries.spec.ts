/**
 * Tests error isolation. Each section is made to fail in turn, and must show an error and recover
 * on retry while the rest keeps working. After a full crash, the run can still be saved. A missing
 * chunk causes one reload that keeps the user's work.
 */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright/test';
import type { InjectedRenderError } from '../support/renderErrorInjection';
import { getAlgorithmPicker } from '../support/algorithmPicker';
import {
  INJECTED_ERROR_PATTERN,
  injectRenderError,
  installErrorInjection,
  injectRenderErrorOnLoad,
  clearRenderError,
} from '../support/renderErrorInjection';
import { ConclavePage } from '../support/conclavePageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { expect, FULL, test } from '../support/playwrightFixtures';

test.use({ tolerated: [INJECTED_ERROR_PATTERN] });

const matchClassName = (name: string): RegExp => new RegExp(`(^| )${name}( |$)`);
const failOnClass = (name: string): InjectedRenderError => ({
  name: 'class',
  value: matchClassName(name),
});

interface SectionCase {
  readonly called: string;
  readonly broken: InjectedRenderError;
  /** Opens the UI section under test. Omitted if the section is visible from the start. */
  readonly open?: (conclave: ConclavePage) => Promise<void>;
  /** Finds an element that is visible only when the UI section renders without errors. */
  readonly whole: (conclave: ConclavePage) => Locator;
  /** The expected error message. */
  readonly says: RegExp;
}

const createPanelCase = (
  name: 'Overview' | 'Why' | 'Node' | 'Events' | 'Checks',
  broken: InjectedRenderError,
): SectionCase => ({
  called: `the panel ${name}`,
  broken,
  open: async (conclave) => conclave.openPanel(name),
  whole: ({ page }) => page.getByRole('tabpanel', { name }).locator('p, li, h3, select').first(),
  says: /stopped working\. Your run is not affected\./,
});

const createDialogCase = (name: string, broken: InjectedRenderError, key: string): SectionCase => ({
  called: `the dialog ${name}`,
  broken,
  open: async ({ page }) => page.keyboard.press(key),
  whole: ({ page }) => page.getByRole('dialog').getByRole('heading', { name, exact: true }),
  says: /^This dialog stopped working/,
});

const SECTIONS: readonly SectionCase[] = [
  {
    called: 'the title row',
    broken: failOnClass('title-row__name'),
    whole: ({ page }) => page.getByRole('heading', { level: 1 }),
    says: /^The header stopped working/,
  },
  {
    called: 'the painter of the stage',
    broken: { name: 'data-node', value: /^n\d$/ },
    whole: ({ nodes }) => nodes.first(),
    says: /^The cluster view stopped working/,
  },
  {
    called: 'the legend',
    broken: failOnClass('legend'),
    whole: ({ page }) => page.getByRole('list', { name: 'Legend', exact: true }),
    says: /^The legend stopped working/,
  },
  {
    called: 'the caption',
    broken: { name: 'data-caption', value: /.*/ },
    whole: ({ page }) => page.locator('[data-caption]'),
    says: /^The caption stopped working/,
  },
  {
    called: 'the fault buttons',
    broken: failOnClass('faults'),
    whole: (conclave) => conclave.button('Crash leader'),
    says: /^The fault toolbar stopped working/,
  },
  {
    called: 'the suggestion',
    broken: failOnClass('next'),
    whole: ({ page }) => page.locator('.caption-row:has(.next)'),
    says: /^The suggestion button stopped working/,
  },
  {
    called: 'the strip',
    broken: failOnClass('strip__base'),
    whole: ({ leaderBar }) => leaderBar,
    says: /^The leader bar stopped working/,
  },
  {
    called: 'the row of controls',
    broken: failOnClass('transport__pace'),
    whole: ({ speed }) => speed,
    says: /^The playback toolbar stopped working/,
  },
  createPanelCase('Overview', { name: 'class', value: /^overview/ }),
  createPanelCase('Why', { name: 'class', value: /^why/ }),
  createPanelCase('Node', { name: 'class', value: /^node__/ }),
  createPanelCase('Events', { name: 'class', value: /^events/ }),
  createPanelCase('Checks', { name: 'class', value: /^checks/ }),
  {
    called: 'the tabs of the details',
    broken: failOnClass('tabs'),
    open: async (conclave) => conclave.button('Details').click(),
    whole: ({ page }) => page.getByRole('tablist', { name: 'Details' }),
    says: /^The panel stopped working/,
  },
  {
    called: 'the timeline',
    broken: failOnClass('timeline__plot'),
    open: async (conclave) => conclave.openTimeline(),
    whole: ({ page }) => page.locator('canvas'),
    says: /^The timeline stopped working/,
  },
  createDialogCase('Shortcuts', failOnClass('keys'), '?'),
  createDialogCase('Search commands', failOnClass('palette'), 'Control+k'),
  createDialogCase('Share this run', { name: 'class', value: /^share/ }, 's'),
  {
    called: 'the toolbar of a node',
    broken: { name: 'role', value: /^toolbar$/ },
    open: async (conclave) => {
      const { x, y } = await conclave.getNodeCenter('n2');
      await conclave.page.mouse.click(x, y);
    },
    whole: (conclave) => conclave.toolbar('n2'),
    says: /^This menu stopped working/,
  },
  {
    called: 'the menu of a node',
    broken: { name: 'role', value: /^menu$/ },
    open: async ({ page }) => {
      await page.keyboard.press('2');
      await page.keyboard.press('m');
    },
    whole: ({ page }) => page.getByRole('menu'),
    says: /^This menu stopped working/,
  },
  {
    called: 'the bar of present mode',
    broken: failOnClass('present-bar'),
    open: async ({ page }) => page.keyboard.press('f'),
    whole: ({ page }) => page.getByRole('toolbar', { name: 'Presentation mode' }),
    says: /^The presentation toolbar stopped working/,
  },
];

/**
 * Checks that keyboard shortcuts still control the run, by reading the screen reader description of
 * the nodes.
 */
async function expectPageStillWorks(page: Page): Promise<void> {
  const nodeStates = page.getByRole('list', { name: 'Node states' });
  await expect(nodeStates.first()).toContainText('is the leader');
  const old = /(\w+): [^\n]*is the leader/.exec((await nodeStates.first().innerText()) ?? '')?.[1];
  await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await page.keyboard.press('c');
  await expect(nodeStates.first()).toContainText(`${old}: crashed`);
  await page.keyboard.press('u');
  await expect(nodeStates.first()).not.toContainText(`${old}: crashed`);
}

for (const part of SECTIONS) {
  test(
    `${part.called} fails in isolation and recovers on retry`,
    { tag: '@full' },
    async ({ page }) => {
      await installErrorInjection(page);
      const conclave = new ConclavePage(page);
      const { fragment } = await findMomentInClusterState('rest', 'raft', 5);
      await conclave.open(fragment);
      const errorMessage = page.getByRole('alert').filter({ hasText: part.says });
      if (part.open === undefined) {
        // The section is always visible, so reload the page to make it fail while rendering.
        await injectRenderErrorOnLoad(page, part.broken);
        await page.reload();
        await expect(errorMessage).toBeVisible();
        await expectPageStillWorks(page);
      } else {
        await expectPageStillWorks(page);
        await injectRenderError(page, part.broken);
        await part.open(conclave);
        await expect(errorMessage).toBeVisible();
        await expect(conclave.nodes, 'the cluster stays in sight').toHaveCount(5);
        await expect(conclave.leaders).toHaveCount(1);
      }
      await clearRenderError(page);
      await errorMessage.getByRole('button', { name: /^(Try again|Reload panel)$/ }).click();
      await expect(errorMessage).toHaveCount(0);
      await expect(part.whole(conclave)).toBeVisible();
    },
  );
}

test('shows the text alternative when the cluster view cannot be drawn', FULL, async ({ page }) => {
  await installErrorInjection(page);
  await injectRenderErrorOnLoad(page, { name: 'data-node', value: /./ });
  await page.goto('./');
  const alert = page.getByRole('alert').filter({ hasText: 'The cluster view stopped working' });
  await expect(alert.getByRole('list', { name: 'Node states' })).toContainText('is the leader');
  await page.keyboard.press('c');
  await expect(alert).toContainText('crashed');
  await page.keyboard.press('n');
  await expect(alert).toContainText('is the leader');
});

test('after a full crash, the run can be saved and a retry restores the page', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await installErrorInjection(page);
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const old = await conclave.leader();
  await page.keyboard.press('c');
  await expect(conclave.node(old)).toHaveAccessibleName(`${old}: crashed`);
  await conclave.closePanel();
  await injectRenderError(page, { name: 'data-panel', value: /open/ });
  await conclave.button('Details').click();
  const screen = page.getByRole('alert').filter({ hasText: 'Something went wrong' });
  await expect(screen).toBeVisible();
  const buttonLabels = await screen.getByRole('button').allTextContents();
  expect(buttonLabels).toEqual([
    'Save run as a file',
    'Copy link',
    'Try again',
    'Reload page',
    'Start over',
  ]);

  const saving = page.waitForEvent('download');
  await conclave.button('Save run as a file').click();
  const saved: unknown = JSON.parse(readFileSync(await (await saving).path(), 'utf8'));
  expect(saved).toMatchObject({ v: 2, algorithm: 'raft', commands: [{ do: 'crash' }] });
  await conclave.button('Copy link').click();
  await expect(screen.getByRole('status')).toHaveText('Link copied.');
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link).toMatch(/#s=/);

  await clearRenderError(page);
  await conclave.button('Try again').click();
  await expect(conclave.node(old), 'the run is the same').toHaveAccessibleName(`${old}: crashed`);
  await expect(conclave.details).toBeVisible();
  await conclave.openWithFullLoad(new URL(link).hash);
  await expect(conclave.node(old)).toHaveAccessibleName(`${old}: crashed`);
});

test('starting over after a crash opens the default scenario', FULL, async ({ page }) => {
  await installErrorInjection(page);
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('crashed', 'bully', 5)).fragment);
  await conclave.closePanel();
  await injectRenderError(page, { name: 'data-panel', value: /open/ });
  await conclave.button('Details').click();
  await clearRenderError(page);
  await conclave.button('Start over').click();
  await expect(getAlgorithmPicker(page)).toContainText('Raft');
  await expect(conclave.leaders).toHaveCount(1);
});

/**
 * Responds with 404 to matching JavaScript chunks during the first `until` page loads. Returns a
 * function that reports the number of page loads.
 */
async function simulateMissingChunk(
  page: Page,
  part: RegExp,
  until: number,
): Promise<() => number> {
  // Start with the details panel closed. An open panel would request its JavaScript chunk as soon
  // as the page loads.
  await page.addInitScript(() => localStorage.setItem('conclave.inspector', 'closed'));
  let loads = 0;
  page.on('load', () => {
    loads += 1;
  });
  await page.route(part, async (route) => {
    if (loads <= until) await route.fulfill({ status: 404, body: '' });
    else await route.continue();
  });
  return () => loads;
}

test('a chunk missing after a deployment causes one reload that keeps the run', async ({
  page,
}) => {
  const conclave = new ConclavePage(page);
  const loads = await simulateMissingChunk(page, /assets\/InspectorPanels-[\w-]+\.js/, 1);
  await conclave.open();
  const old = await conclave.leader();
  await page.keyboard.press('c');
  await expect(conclave.node(old)).toHaveAccessibleName(`${old}: crashed`);
  await page.keyboard.press('n');
  const next = await conclave.leader();
  await conclave.waitForUrlPosition();
  const at = await conclave.ms();
  await conclave.button('Details').click();
  await expect.poll(loads).toBe(2);
  await expect(conclave.node(old)).toHaveAccessibleName(`${old}: crashed`);
  await conclave.expectLeader(next);
  expect(await conclave.ms()).toBe(at);
  await conclave.button('Details').click();
  await expect(page.getByRole('tabpanel')).not.toBeEmpty();
  expect(loads()).toBe(2);
});

test(
  'a chunk that stays missing shows an error without a second reload',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const loads = await simulateMissingChunk(page, /assets\/InspectorPanels-[\w-]+\.js/, 99);
    await conclave.open();
    await conclave.pause();
    await conclave.button('Details').click();
    await expect.poll(loads).toBe(2);
    await expect(conclave.nodes.first()).toBeVisible();
    await conclave.button('Details').click();
    const errorMessage = page.getByRole('alert').filter({ hasText: 'The panel stopped working' });
    await expect(errorMessage).toBeVisible();
    expect(loads()).toBe(2);
    await errorMessage.getByRole('button', { name: 'Close' }).click();
    await expect(errorMessage).toHaveCount(0);
    await conclave.button('Share').click();
    await expect(conclave.dialog).toBeVisible();
  },
);
