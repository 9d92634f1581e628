/** How long the page is deaf at most while a thousand runs are made and drawn. */
import { Conclave } from '../support/conclave';
import { linkTo } from '../support/moments';
import { expect, test } from '../support/test';
import { tell } from './frames';

const BLOCKED_MS_MOST = 50;
const ROUNDS = 5;

/** In the page: keeps the longest time between two turns of a timer that is always due. */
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

test('a thousand runs leave the page quick', async ({ page }) => {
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
    // Until the page has fetched its other parts.
    await page.waitForTimeout(3000);
    const turns = await page.evaluateHandle(watchTurns);
    await page.keyboard.press('Enter');
    // Not by its role: looking for roles would block the page itself.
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
