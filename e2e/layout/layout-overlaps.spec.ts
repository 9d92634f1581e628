/**
 * Layout checks that axe cannot perform on SVG. For each screen size and cluster state, no text may
 * be too small, nothing may overlap or be clipped, and every control must be clickable.
 */
import type { Page } from 'playwright/test';
import { expect, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import type { LayoutProblemReport } from '../support/layoutChecks';
import {
  DESKTOP_MIN_SIZES,
  PHONE_MIN_SIZES,
  findPageLayoutProblems,
} from '../support/layoutChecks';
import type { ScenarioParamsAndWorkload } from '../support/serviceTestSettings';
import {
  COORDINATION_SERVICE_ALGORITHMS,
  WORKLOAD_ALGORITHM_PAIRS,
} from '../support/serviceTestSettings';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

const SIZES = [
  [1280, 800],
  [1366, 768],
  [1920, 1080],
  [390, 844],
] as const;
/** The smallest phone, and a phone in landscape. */
const SMALL = [
  [320, 640],
  [844, 390],
] as const;
const NODES = [5, 9, 25] as const;
const STATES = ['rest', 'election', 'partitioned', 'two-leaders'] as const;

async function closeNotices(conclave: ConclavePage): Promise<void> {
  const close = conclave.notices.getByRole('button', { name: 'Close' });
  await expect(close.first()).toBeVisible();
  while ((await close.count()) > 0) await close.first().click();
}

/** Long captions use a slightly smaller font on phones. */
const UPRIGHT = { ...PHONE_MIN_SIZES, caption: 16 };
const LANDSCAPE = { ...PHONE_MIN_SIZES, caption: 15 };
/** On the smallest phones, the caption uses an even smaller font and takes four lines. */
const TINY = LANDSCAPE;
const TINY_PX = 380;

async function expectNoLayoutProblems(
  page: Page,
  where: string,
  phone: boolean,
): Promise<LayoutProblemReport> {
  const { width, height } = page.viewportSize() ?? { width: 0, height: 0 };
  const onPhone = height < 480 ? LANDSCAPE : width < TINY_PX ? TINY : UPRIGHT;
  const report = await findPageLayoutProblems(page, phone ? onPhone : DESKTOP_MIN_SIZES);
  const { faults, texts, controls } = report;
  expect.soft(faults, where).toEqual([]);
  expect(texts, 'words were looked at').toBeGreaterThan(10);
  expect(controls, 'controls were looked at').toBeGreaterThan(10);
  return report;
}

/**
 * True for the node counts and screen widths that the default test run covers. `npm run test:deep`
 * covers all of them.
 */
function isQuick(nodes: number, width: number): boolean {
  return nodes === 5 && (width === 1280 || width === 390);
}

for (const [width, height] of [...SIZES, ...SMALL]) {
  for (const nodes of width === 320 || height === 390 ? ([5] as const) : NODES) {
    const deep = isQuick(nodes, width) ? [] : ['@full'];
    test(
      `${nodes} nodes have no layout problems at ${width}x${height}`,
      { tag: deep },
      async ({ page }) => {
        await page.setViewportSize({ width, height });
        const conclave = new ConclavePage(page);
        for (const state of STATES) {
          for (const algorithm of state === 'election' ? ['raft', 'bully'] : ['raft']) {
            const moment = await findMomentInClusterState(state, algorithm, nodes);
            await conclave.openWithFullLoad(moment.fragment);
            await conclave.expectMs(moment.us);
            await closeNotices(conclave);
            for (const colorScheme of ['light', 'dark'] as const) {
              await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
              const where = `${algorithm} ${state} ${colorScheme}`;
              const small = width < 600 || height < 480;
              const { names, pills } = await expectNoLayoutProblems(page, where, small);
              if (nodes > 9) continue;
              expect(names, `${where}: names`).toBeGreaterThanOrEqual(nodes);
              // Small screens may not have space for message labels.
              if (state === 'election' && !small) {
                expect(pills, `${where}: messages`).toBeGreaterThan(1);
              }
            }
          }
        }
      },
    );
  }
  test(
    `toolbars and panels have no layout problems at ${width}x${height}`,
    { tag: '@full' },
    async ({ page }) => {
      const sizes =
        height < 480 ? LANDSCAPE : width < 380 ? TINY : width < 600 ? UPRIGHT : DESKTOP_MIN_SIZES;
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ reducedMotion: 'reduce' });
      const conclave = new ConclavePage(page);
      await conclave.open((await findMomentInClusterState('two-leaders', 'raft', 5)).fragment);
      await closeNotices(conclave);
      for (const id of ['n1', 'n2', 'n3', 'n4', 'n5']) {
        await conclave.node(id).click();
        await expect(conclave.toolbar(id)).toBeVisible();
        const bar = await conclave.toolbar(id).boundingBox();
        const node = await conclave.getNodeCenter(id);
        const covers =
          bar !== null &&
          node.x > bar.x &&
          node.x < bar.x + bar.width &&
          node.y > bar.y &&
          node.y < bar.y + bar.height;
        expect(covers, `the toolbar of ${id} covers it`).toBe(false);
        expect(bar?.x ?? -1).toBeGreaterThanOrEqual(0);
        expect((bar?.x ?? 0) + (bar?.width ?? 0)).toBeLessThanOrEqual(width);
        await page.keyboard.press('Escape');
        await page.keyboard.press('Escape');
      }
      for (const name of ['Overview', 'Why', 'Node', 'Events', 'Checks'] as const) {
        await conclave.openPanel(name);
        await expect(page.getByRole('tabpanel', { name })).not.toBeEmpty();
        const { faults } = await findPageLayoutProblems(page, sizes);
        expect(
          faults.filter((fault) => !/^(covered: "n\d)/.test(fault)),
          name,
        ).toEqual([]);
      }
    },
  );
}

/**
 * Node layouts other than the default circle: a ring topology, and servers and clients in two rows.
 */
const LAYOUTS = [
  ['ring', 5],
  ['ring', 25],
  ['chubby', 5],
] as const;

for (const [width, height] of [...SIZES, ...SMALL]) {
  test(
    `the ring and two-tier layouts have no problems at ${width}x${height}`,
    { tag: '@full' },
    async ({ page }) => {
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ reducedMotion: 'reduce' });
      const conclave = new ConclavePage(page);
      // Only five nodes fit on the smallest screens.
      const fitting = LAYOUTS.filter(([, nodes]) => nodes === 5 || width === 390 || width > 844);
      for (const [algorithm, nodes] of fitting) {
        for (const state of ['rest', 'election'] as const) {
          const moment = await findMomentInClusterState(state, algorithm, nodes);
          await conclave.openWithFullLoad(moment.fragment);
          await conclave.expectMs(moment.us);
          await closeNotices(conclave);
          await expectNoLayoutProblems(
            page,
            `${nodes} ${algorithm} ${state}`,
            width < 600 || height < 480,
          );
        }
      }
    },
  );
}

for (const [width, height] of [...SIZES, ...SMALL]) {
  test(
    `services and workloads have no layout problems at ${width}x${height}`,
    { tag: '@full' },
    async ({ page }) => {
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ reducedMotion: 'reduce' });
      const conclave = new ConclavePage(page);
      const runs: readonly {
        readonly algorithm: string;
        readonly more: ScenarioParamsAndWorkload;
      }[] = [
        ...COORDINATION_SERVICE_ALGORITHMS.map((algorithm) => ({ algorithm, more: {} })),
        ...WORKLOAD_ALGORITHM_PAIRS.map(([kind, algorithm]) => ({
          algorithm,
          more: { workload: { kind } },
        })),
      ];
      for (const { algorithm, more } of runs) {
        for (const state of ['rest', 'election'] as const) {
          const moment = await findMomentInClusterState(state, algorithm, 5, more);
          await conclave.openWithFullLoad(moment.fragment);
          await conclave.expectMs(moment.us);
          await closeNotices(conclave);
          const what = more.workload?.kind ?? algorithm;
          await expectNoLayoutProblems(page, `${what} ${state}`, width < 600 || height < 480);
        }
      }
    },
  );
}

test('the layout check detects injected problems', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('election', 'raft', 5)).fragment);
  await closeNotices(conclave);
  await expectNoLayoutProblems(page, 'before', false);
  await page.evaluate(() => {
    const addButton = (change: Partial<CSSStyleDeclaration>, text: string) => {
      const element = document.createElement('button');
      Object.assign(element.style, { position: 'fixed', top: '0', left: '0', ...change });
      element.textContent = text;
      document.body.append(element);
    };
    addButton({ fontSize: '9px' }, 'tiny');
    addButton({ left: '1270px', top: '400px' }, 'over the edge');
    const name = document.querySelector('[data-mark=label] text');
    const node = document.querySelector('[data-node]');
    const to = /translate\(([\d.]+) ([\d.]+)\)/.exec(node?.getAttribute('transform') ?? '');
    name?.setAttribute('x', to?.[1] ?? '0');
    name?.setAttribute('y', to?.[2] ?? '0');
  });
  const { faults } = await findPageLayoutProblems(page, DESKTOP_MIN_SIZES);
  for (const pattern of [
    /^too small: "tiny"/,
    /^out of sight: "over/,
    /^over a node/,
    /^hard to hit/,
  ]) {
    expect(
      faults.some((fault) => pattern.test(fault)),
      String(pattern),
    ).toBe(true);
  }
});

for (const [width, height] of [...SIZES, ...SMALL]) {
  test(
    `the menu, timeline and a dialog have no layout problems at ${width}x${height}`,
    { tag: '@full' },
    async ({ page }) => {
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ reducedMotion: 'reduce' });
      const conclave = new ConclavePage(page);
      await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
      const phone = width < 600 || height < 480;
      const getLayoutProblems = async (): Promise<readonly string[]> => {
        const { faults } = await findPageLayoutProblems(
          page,
          phone ? { ...PHONE_MIN_SIZES, caption: 15 } : DESKTOP_MIN_SIZES,
        );
        // Overlays are expected to cover nodes.
        return faults.filter((fault) => !/^covered: "n\d/.test(fault));
      };
      await page.keyboard.press('2');
      await page.keyboard.press('m');
      await expect(page.getByRole('menu')).toBeVisible();
      const menu = await page.getByRole('menu').boundingBox();
      const node = await conclave.getNodeCenter('n2');
      const isUnder =
        menu !== null &&
        node.x > menu.x &&
        node.x < menu.x + menu.width &&
        node.y > menu.y &&
        node.y < menu.y + menu.height;
      expect.soft(isUnder, 'the menu covers its own node').toBe(false);
      await page.keyboard.press('Escape');
      await page.keyboard.press('Escape');
      await conclave.openTimeline();
      await expect(page.getByRole('grid')).toBeVisible();
      expect.soft(await getLayoutProblems(), 'timeline').toEqual([]);
      await page.keyboard.press('Escape');
      await conclave.openWithFullLoad((await findMomentInClusterState('rest', 'raft', 5)).fragment);
      await page.keyboard.press('?');
      await expect(conclave.dialog).toBeVisible();
      expect.soft(await getLayoutProblems(), 'keys').toEqual([]);
    },
  );
}
