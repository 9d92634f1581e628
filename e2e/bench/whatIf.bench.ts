/** Measures how long a slider of What if? takes to show its result, and the longest task meanwhile. */
import { menuGroups } from '../../src/scenario/library/algorithmCatalog';
import { ConclavePage } from '../support/conclavePageObject';
import { WhatIfPage } from '../support/counterexamplePageObject';
import { expect, test } from '../support/playwrightFixtures';
import { measureReferenceTaskMs } from './references';
import { median, reportTime } from './report';

const MAX_RESULT_RATIO = 10;
const MAX_TASK_RATIO = 8;

/** Runs in the page. Resolves after the frame that shows the new caption. */
async function timeChange(slider: HTMLInputElement, stop: number): Promise<[number, number]> {
  const readCaption = (): unknown => document.querySelector('[data-caption]')?.textContent;
  const [before, startMs] = [readCaption(), performance.now()];
  let longestMs = 0;
  const tasks = new PerformanceObserver((list) => {
    longestMs = Math.max(longestMs, ...list.getEntries().map(({ duration }) => duration));
  });
  tasks.observe({ type: 'longtask' });
  // React ignores a value that is set through the element's own property.
  Reflect.set(HTMLInputElement.prototype, 'value', stop, slider);
  slider.dispatchEvent(new Event('input', { bubbles: true }));
  while (readCaption() === before) await new Promise(requestAnimationFrame);
  await new Promise(requestAnimationFrame);
  const ms = performance.now() - startMs;
  await new Promise((resolve) => setTimeout(resolve, 100));
  tasks.disconnect();
  return [ms, longestMs];
}

test('a slider answers quickly, and does not block the page', async ({ browser, page }) => {
  const conclave = new ConclavePage(page);
  const whatIf = new WhatIfPage(conclave);
  const referenceMs = await measureReferenceTaskMs(browser);
  await whatIf.openAfterFailover();
  for (const [at, { id }] of menuGroups[0]!.algorithms.entries()) {
    await whatIf.algorithms.nth(at).click();
    await whatIf.slider('Nodes').fill('3');
    await expect(conclave.caption).toContainText('6 nodes');
    await whatIf.slider('Nodes').fill('2');
    await expect(conclave.caption).not.toContainText('6 nodes');
    const measure = async (label: string, stops: readonly number[]): Promise<number[][]> => {
      const results = [];
      for (const stop of stops) results.push(await whatIf.slider(label).evaluate(timeChange, stop));
      return results;
    };
    const small = await measure('Network delay', [3, 4, 5, 6, 8, 7]);
    const large = await measure('Nodes', [17, 16, 17]);
    reportTime(
      `whatIf/${id}/5 nodes`,
      median(small.map(([ms]) => ms!)),
      referenceMs,
      MAX_RESULT_RATIO,
    );
    reportTime(
      `whatIf/${id}/20 nodes`,
      median(large.map(([ms]) => ms!)),
      referenceMs,
      5 * MAX_RESULT_RATIO,
    );
    reportTime(
      `whatIf/${id}/20 nodes, longest task`,
      Math.max(...large.map(([, ms]) => ms!)),
      referenceMs,
      MAX_TASK_RATIO,
    );
  }
});
