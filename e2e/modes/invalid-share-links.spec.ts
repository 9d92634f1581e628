/**
 * Tests that an invalid link shows a clear error, offers a way to continue and does not lose the
 * user's work.
 */
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { createBrokenLinks } from '../support/createBrokenLinks';

const MAX_MESSAGE_LENGTH = 300;

const KINDS = [
  'cut short',
  'empty',
  'not base64',
  'one bit off',
  'no text',
  'no JSON',
  'a newer version',
  'an unknown algorithm',
  'an unknown key',
  'too many nodes',
  'a wrong type',
  'a range upside down',
  'a node that is not there',
  'a way into the prototype',
  'a bomb',
  'nested too deep',
  'too long',
] as const;

for (const kind of KINDS) {
  test(`shows an error for a broken link: ${kind}`, FULL, async ({ page }) => {
    const conclave = new ConclavePage(page);
    const broken = (await createBrokenLinks()).find((one) => one.kind === kind);
    if (broken === undefined) throw new Error(`no broken link is called ${kind}`);
    await page.goto(`./${broken.fragment}`);
    const alert = page.getByRole('alert');
    await expect(alert.getByRole('heading', { name: 'This link cannot be opened' })).toBeVisible();
    const problems = alert.getByRole('listitem');
    await expect(problems.first()).toContainText(broken.says);
    for (const text of await problems.allInnerTexts()) {
      expect(text.length).toBeLessThanOrEqual(MAX_MESSAGE_LENGTH);
      expect(text, 'what, where, and what to do').toMatch(/\S/);
    }
    const sideEffects = await page.evaluate(() => ({
      stored: Object.keys(window.localStorage),
      tainted: 'tainted' in Object.prototype,
    }));
    expect(sideEffects).toEqual({ stored: [], tainted: false });
    await conclave.button('Open the default scenario').click();
    await expect(conclave.nodes).toHaveCount(5);
    await expect(alert).toHaveCount(0);
    expect(await conclave.leader()).toMatch(/^n\d$/);
    await page.keyboard.press('c');
    await expect(conclave.leaders).toHaveCount(0);
  });
}

test('every kind of broken link has a distinct fixture', async () => {
  const links = await createBrokenLinks();
  expect(links.map(({ kind }) => kind)).toEqual([...KINDS]);
  expect(new Set(links.map(({ fragment }) => fragment)).size).toBe(KINDS.length);
});

test('a broken link preserves the current run and its undo history', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await page.keyboard.press('c');
  await conclave.expectNoLeader();
  await page.keyboard.press('n');
  await conclave.leader();
  const nodeLabels = await conclave.getNodeLabels();
  const [broken] = await createBrokenLinks();
  await page.evaluate((hash) => {
    window.location.hash = hash;
  }, broken?.fragment ?? '');
  await expect(page.getByRole('heading', { name: 'This link cannot be opened' })).toBeVisible();
  await expect(page.getByText('Your current run has not been changed.')).toBeVisible();
  await conclave.button('Keep my work').click();
  await expect.poll(() => conclave.getNodeLabels()).toEqual(nodeLabels);
  await expect.poll(() => conclave.getCommands()).toMatchObject([{ do: 'crash' }]);
  await page.keyboard.press('u');
  await expect(conclave.leaders).toHaveCount(1);
});
