/**
 * Visits each grid of the page at seven sizes, without and with a notice. Every visible control must
 * receive its own click, and no text may be clipped or squeezed. `npm run shots -- grids` shows the screens.
 */
import { ConclavePage } from '../support/conclavePageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { GRID_TOURS, takeTour } from '../support/gridScreens';
import { DESKTOP_MIN_SIZES, findPageLayoutProblems } from '../support/layoutChecks';
import { openMoment } from '../support/openRunInPlace';
import { findPageProblems } from '../support/pageChecks';
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';
import { formatScreen } from '../support/screens';

test.use(PAUSED);

/** A figure or a small cluster is scaled down as a whole. */
const LIMITS = { ...DESKTOP_MIN_SIZES, leastDrawn: 9 };

for (const [name, tour] of Object.entries(GRID_TOURS))
  test(`${name}: every control can be clicked, and every text read`, FULL, async ({ page }) => {
    const found = new Set<string>();
    await takeTour(page, tour, async ({ screen, size, hasNotice }) => {
      const where = `${screen} at ${formatScreen(size)}`;
      let faults: readonly string[] = [];
      // A side panel that becomes a dialog is empty for a moment.
      const countChecked = async (): Promise<number> => {
        const report = await findPageProblems(page, LIMITS);
        faults = report.faults;
        return Math.min(report.texts, report.controls);
      };
      await expect.poll(countChecked, `${where} is not empty`).toBeGreaterThan(1);
      for (const fault of faults)
        if (!found.has(`${where}: ${fault}`))
          found.add(`${where}${hasNotice ? ' with a notice' : ''}: ${fault}`);
    });
    expect([...found]).toEqual([]);
  });

/** Each fault is the style of a new element with the text, and the start of its report. */
const PLANTED_FAULTS = [
  ['button', 'Tiny', 'font-size: 9px', 'too small: "Tiny"'],
  ['button', 'Low', 'height: 16px', 'hard to hit: "Low"'],
  ['button', 'Over the edge', 'left: calc(100% - 40px)', 'cut off: "Over the edge" by the window'],
  ['p', 'Does not fit', 'width: 40px; overflow: hidden; white-space: nowrap', 'cut off: "Does'],
  ['p', 'Title', 'width: 1em; overflow-wrap: anywhere', 'squeezed: "Title" breaks'],
  ['p', 'One word per line', 'width: 0', 'squeezed: "One word per line" takes 4'],
  ['p', 'Text that scrolls in a slit', 'width: 80px; height: 20px; overflow: auto', 'squeezed: p'],
  ['p', 'Over the name', 'inset: 12px auto auto 50px', 'over a word: "Conclave"'],
  ['p', '', 'inset: 0; background: #fff', 'hidden: "Conclave" by p'],
  ['p', '', 'inset: 0', 'covered: "Play" by p'],
  ['p', '', 'inset: 0', 'covered: "n1: '],
  ['button', '', 'inset: 0', 'over a control: "Play"'],
] as const;

test('the checks detect planted faults', FULL, async ({ page }) => {
  const findFaults = async (): Promise<string> =>
    (await findPageLayoutProblems(page, DESKTOP_MIN_SIZES)).faults.join('\n');
  const conclave = new ConclavePage(page);
  await openMoment(conclave, await findMomentInClusterState('election', 'raft', 5));
  expect(await findFaults()).toBe('');
  for (const [tag, text, style, report] of PLANTED_FAULTS) {
    const planted = await page.evaluateHandle(
      (fault) => {
        const element = document.body.appendChild(document.createElement(fault.tag));
        element.textContent = fault.text;
        element.style.cssText = `position: fixed; top: 300px; left: 300px; z-index: 20; ${fault.style}`;
        if (fault.style === 'inset: 0') element.style.width = element.style.height = '100%';
        return element;
      },
      { tag, text, style },
    );
    expect(await findFaults()).toContain(report);
    await planted.evaluate((element) => element.remove());
  }
  await page.evaluate(() => {
    const [name, node] = ['[data-mark=label] text', '[data-node]'].map((selector) =>
      document.querySelector<SVGGraphicsElement>(selector)!,
    );
    const { e, f } = node!.transform.baseVal.consolidate()!.matrix;
    name!.setAttribute('x', String(e));
    name!.setAttribute('y', String(f));
  });
  expect(await findFaults()).toContain('over a node');
});
