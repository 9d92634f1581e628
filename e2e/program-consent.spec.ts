/** A program in a link does not run, and its sandbox is not even downloaded. */
import { ENGINE_VERSION } from '../src/engine/runSpec';
import { encodeShareLink } from '../src/scenario/shareLink';
import { expect, test } from './support/playwrightFixtures';

test('the page and the embed do not run a program from a link', async ({ page }) => {
  const link = encodeShareLink({
    scenario: { v: 2, algorithm: 'custom', program: 'for (;;);', nodes: 3 },
    made: { engine: ENGINE_VERSION, algorithm: 1 },
  });
  if (!link.ok) throw new Error(link.problems[0]?.problem);
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  for (const path of ['./', './embed.html']) {
    await page.goto(`${path}${link.value}`);
    await expect(page.getByText('contains a program, which was not run')).toBeVisible();
  }
  expect(requested.filter((url) => /assets\/(loadProgram|emscripten)/.test(url))).toEqual([]);
});
