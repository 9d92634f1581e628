/** Measures the longest main-thread block while 1,000 runs are simulated and plotted. */
import { ConclavePage } from '../support/conclavePageObject';
import { createShareLink } from '../support/runMomentShareLinks';
import { test } from '../support/playwrightFixtures';
import { measureReferenceTaskMs } from './references';
import { median, reportResult, reportTime } from './report';

const MAX_RATIO = 2;
const ROUNDS = 5;

/** Runs in the page. Tracks the longest gap between two ticks of a zero-delay interval. */
function trackLongestBlock(): { longestMs: number } {
  const result = { longestMs: 0 };
  let last = performance.now();
  setInterval(() => {
    const now = performance.now();
    result.longestMs = Math.max(result.longestMs, now - last);
    last = now;
  });
  return result;
}

test('the page stays responsive during 1,000 runs', async ({ browser, page }) => {
  const conclave = new ConclavePage(page);
  const commands = [{ atMs: 1000, do: 'crash', node: 'leader' }] as const;
  const link = await createShareLink({ v: 2, algorithm: 'raft', nodes: 5, seed: '3', commands });
  const longest: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    await conclave.openWithFullLoad(link);
    await conclave.pause();
    await page.keyboard.press('ControlOrMeta+k');
    await conclave.dialog.getByRole('combobox').fill('many runs');
    await conclave.dialog.getByRole('option', { name: /^Run many times/ }).click();
    await conclave.button('Run').focus();
    // Wait for the page to prefetch its lazy modules.
    await page.waitForTimeout(3000);
    const tracker = await page.evaluateHandle(trackLongestBlock);
    await page.keyboard.press('Enter');
    // Use a CSS selector, because role queries would block the page themselves.
    await page.locator('[aria-valuemax="1000"]').waitFor();
    await page.waitForTimeout(300);
    longest.push((await tracker.jsonValue()).longestMs);
  }
  const name = 'many/1000 runs, longest task';
  reportTime(name, median(longest), await measureReferenceTaskMs(browser), MAX_RATIO);
  reportResult(`${name}, worst of ${ROUNDS}`, Math.max(...longest), 'ms');
});
