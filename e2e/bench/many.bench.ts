/** Measures the longest main-thread block while 1,000 runs are simulated and plotted. */
import { Conclave } from '../support/conclave';
import { linkTo } from '../support/moments';
import { expect, test } from '../support/test';
import { tell } from './frames';

const BLOCKED_MS_MOST = 50;
const ROUNDS = 5;

/** Runs in the page. Tracks the longest gap between two ticks of a zero-delay interval. */
function watchTurns(): { longestMs: number } {
  const seen = { longestMs: 0 };
  let last = performance.now();
  setInterval(() => {
    const now = performance.now();
    seen.longestMs = Math.max(seen.longestMs, now - last);
    last = now;
  });
  return seen;
}

test("the page stays responsive during 1,000 runs", async ({ page }) => {
  const conclave = new Conclave(page);
  const commands = [{ atMs: 1000, do: 'crash', node: 'leader' }] as const;
  const link = await linkTo({ v: 2, algorithm: 'raft', nodes: 5, seed: '3', commands });
  const longest: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    await conclave.openAfresh(link);
    await conclave.pause();
    await page.keyboard.press('Control+k');
    await conclave.dialog.getByRole('combobox').fill('many runs');
    await conclave.dialog.getByRole('option', { name: /^Run many times/ }).click();
    await conclave.button('Run').focus();
    // Wait for the page to prefetch its lazy modules.
    await page.waitForTimeout(3000);
    const turns = await page.evaluateHandle(watchTurns);
    await page.keyboard.press('Enter');
    // Use a CSS selector, because role queries would block the page themselves.
    await page.locator('[aria-valuemax="1000"]').waitFor();
    await page.waitForTimeout(300);
    longest.push((await turns.jsonValue()).longestMs);
  }
  const ms = longest.toSorted((a, b) => a - b)[Math.floor(ROUNDS / 2)] ?? NaN;
  const name = 'many/1000 runs, longest task';
  tell(`${name}, median`, ms, 'ms', `<= ${BLOCKED_MS_MOST}`, ms <= BLOCKED_MS_MOST);
  tell(`${name}, worst of ${ROUNDS}`, Math.max(...longest), 'ms', '', null);
  expect(ms).toBeLessThanOrEqual(BLOCKED_MS_MOST);
});
