/**
 * Layout checks that axe cannot perform on SVG. For each screen size and cluster state, no text may
 * be too small, nothing may overlap or be clipped, and every control must be clickable. The themes
 * differ only in their colors, so one is enough.
 */
import type { Page, ViewportSize } from 'playwright/test';
import { ConclavePage } from '../support/conclavePageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { FirstScreen, PANEL_NAMES } from '../support/firstScreenPageObject';
import { getBox, getGap, getRight, waitForPaint } from '../support/geometry';
import type { LayoutProblemReport, MinTextAndTargetSizes } from '../support/layoutChecks';
import {
  DESKTOP_MIN_SIZES,
  findPageLayoutProblems,
  injectLayoutProblems,
  PHONE_MIN_SIZES,
} from '../support/layoutChecks';
import { getNodeMenu, openNodeMenuByKeyboard } from '../support/menuHelpers';
import { openMoment } from '../support/openRunInPlace';
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';
import {
  DESKTOP,
  formatScreen,
  FULL_HD,
  isPhoneScreen,
  LANDSCAPE_PHONE,
  LAPTOP,
  PHONE,
  resize,
  SMALL_PHONE,
} from '../support/screens';
import {
  COORDINATION_SERVICE_ALGORITHMS,
  WORKLOAD_ALGORITHM_PAIRS,
} from '../support/serviceTestSettings';
import { ShortcutsDialog } from '../support/shortcutsPageObject';

/** Only five nodes fit on these screens. */
const SMALLEST_SCREENS = [SMALL_PHONE, LANDSCAPE_PHONE];
const PHONE_SCREENS = [PHONE, ...SMALLEST_SCREENS];
const WIDE_SCREENS = [DESKTOP, LAPTOP, FULL_HD];

const CLUSTER_STATES = [
  ['raft', 'rest'],
  ['raft', 'election'],
  ['bully', 'election'],
  ['raft', 'partitioned'],
  ['raft', 'two-leaders'],
] as const;

/** The arrangements other than the default circle. */
const OTHER_CLUSTERS = [
  { algorithm: 'ring', nodes: 5 },
  { algorithm: 'ring', nodes: 25 },
  { algorithm: 'chubby', nodes: 5 },
  ...COORDINATION_SERVICE_ALGORITHMS.map((algorithm) => ({ algorithm, nodes: 5 })),
  ...WORKLOAD_ALGORITHM_PAIRS.map(([kind, algorithm]) => ({
    algorithm,
    nodes: 5,
    workload: { kind },
  })),
];

/** Long captions use a smaller font on phones, and a still smaller one on the smallest screens. */
function getMinSizes(screen: ViewportSize): MinTextAndTargetSizes {
  if (!isPhoneScreen(screen)) return DESKTOP_MIN_SIZES;
  return { ...PHONE_MIN_SIZES, caption: SMALLEST_SCREENS.includes(screen) ? 15 : 16 };
}

async function expectNoLayoutProblems(
  page: Page,
  screen: ViewportSize,
  where: string,
): Promise<LayoutProblemReport> {
  const report = await findPageLayoutProblems(page, getMinSizes(screen));
  expect.soft(report.faults, where).toEqual([]);
  expect(report.texts, 'texts were checked').toBeGreaterThan(10);
  expect(report.controls, 'controls were checked').toBeGreaterThan(10);
  return report;
}

/** Resizing costs much less than opening a run, so each run is opened once and checked on all screens. */
async function checkCluster(
  conclave: ConclavePage,
  screens: readonly ViewportSize[],
  ...[state, algorithm, nodes, settings]: Parameters<typeof findMomentInClusterState>
) {
  await openMoment(conclave, await findMomentInClusterState(state, algorithm, nodes, settings));
  const reports = [];
  for (const screen of screens) {
    if (nodes > 5 && SMALLEST_SCREENS.includes(screen)) continue;
    await resize(conclave.page, screen);
    const where = `${formatScreen(screen)}: ${nodes} ${algorithm} ${state} ${settings?.workload?.kind ?? ''}`;
    reports.push({
      screen,
      where,
      ...(await expectNoLayoutProblems(conclave.page, screen, where)),
    });
  }
  return reports;
}

test.use(PAUSED);

for (const [kind, screens] of Object.entries({ wide: WIDE_SCREENS, phone: PHONE_SCREENS })) {
  test.describe(`on ${kind} screens`, () => {
    test.beforeEach(({ page }) => page.setViewportSize(screens[0]!));

    test('5, 9 and 25 nodes have no layout problems', FULL, async ({ page }) => {
      test.slow();
      const conclave = new ConclavePage(page);
      for (const nodes of [5, 9, 25]) {
        for (const [algorithm, state] of CLUSTER_STATES) {
          const reports = await checkCluster(conclave, screens, state, algorithm, nodes);
          for (const { screen, where, names, pills } of nodes > 9 ? [] : reports) {
            expect(names, `${where}: names`).toBeGreaterThanOrEqual(nodes);
            // Small screens may not have space for message labels.
            if (state === 'election' && !isPhoneScreen(screen))
              expect(pills, `${where}: messages`).toBeGreaterThan(1);
          }
        }
      }
    });

    test('rings, services and workloads have no layout problems', FULL, async ({ page }) => {
      test.slow();
      const conclave = new ConclavePage(page);
      for (const { algorithm, nodes, ...settings } of OTHER_CLUSTERS)
        for (const state of ['rest', 'election'] as const)
          await checkCluster(conclave, screens, state, algorithm, nodes, settings);
    });
  });
}

for (const screen of [...WIDE_SCREENS, ...PHONE_SCREENS]) {
  test.describe(`at ${formatScreen(screen)}`, () => {
    test.beforeEach(({ page }) => page.setViewportSize(screen));

    test(
      'five nodes, their toolbars, the panels and a dialog have no layout problems',
      FULL,
      async ({ page }) => {
        const conclave = new ConclavePage(page);
        const expectNoOverlayProblems = async (where: string): Promise<void> => {
          await waitForPaint(page);
          const { faults } = await findPageLayoutProblems(page, getMinSizes(screen));
          // Overlays are expected to cover nodes.
          expect
            .soft(
              faults.filter((fault) => !/^covered: "n\d/.test(fault)),
              where,
            )
            .toEqual([]);
        };
        await checkCluster(conclave, [screen], 'two-leaders', 'raft', 5);

        await test.step('toolbars', async () => {
          for (const id of ['n1', 'n2', 'n3', 'n4', 'n5']) {
            await conclave.node(id).click();
            const toolbar = await getBox(conclave.toolbar(id));
            expect(getGap(toolbar, await conclave.getNodeCenter(id)), id).toBeGreaterThan(0);
            expect(toolbar.x).toBeGreaterThanOrEqual(0);
            expect(getRight(toolbar)).toBeLessThanOrEqual(screen.width);
            await page.keyboard.press('Escape');
            await page.keyboard.press('Escape');
          }
        });

        await test.step('panels', async () => {
          for (const name of PANEL_NAMES) {
            await new FirstScreen(conclave).openTab(name);
            await expectNoOverlayProblems(name);
          }
          await (isPhoneScreen(screen) ? conclave.closePanel() : conclave.openPanel('Overview'));
        });

        await test.step('a dialog and a menu', async () => {
          await openMoment(conclave, await findMomentInClusterState('rest', 'raft', 5));
          await new ShortcutsDialog(conclave).open();
          await expectNoOverlayProblems('shortcuts');
          await conclave.closeDialog();
          await openNodeMenuByKeyboard(conclave, 'n2');
          const menu = await getBox(getNodeMenu(page, 'n2'));
          expect.soft(getGap(menu, await conclave.getNodeCenter('n2')), 'menu').toBeGreaterThan(0);
          await page.keyboard.press('Escape');
          await page.keyboard.press('Escape');
        });
      },
    );
  });
}

test('the layout check detects injected problems', FULL, async ({ page }) => {
  await openMoment(new ConclavePage(page), await findMomentInClusterState('election', 'raft', 5));
  await expectNoLayoutProblems(page, DESKTOP, 'before');
  await injectLayoutProblems(page);
  const { faults } = await findPageLayoutProblems(page, DESKTOP_MIN_SIZES);
  for (const pattern of [
    /^too small: "tiny"/,
    /^out of sight: "over/,
    /^over a node/,
    /^hard to hit/,
  ])
    expect(faults).toContainEqual(expect.stringMatching(pattern));
});
