/** Tests creating homework in the editor: ready-made questions, own questions, variants and pools. */
import { readFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright/test';
import type { Lesson } from '../../src/lessons';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { dropFile } from '../support/dropFile';
import { ConclavePage } from '../support/conclavePageObject';

const getEditor = (page: Page): Locator =>
  page.getByRole('complementary', { name: 'Create a lesson' });

test(
  'a lecturer creates three questions with variants and prints 120 sheets in 10 clicks',
  FULL,
  async ({ page }) => {
    test.slow();
    const conclave = new ConclavePage(page);
    await conclave.open();
    const counts = await page.evaluateHandle(() => {
      const seen = { clicks: 0, prints: 0 };
      window.addEventListener('pointerdown', () => seen.clicks++, true);
      window.print = () => void seen.prints++;
      return seen;
    });
    await conclave.chooseFromMenu('Create homework or exam');
    const editor = getEditor(page);
    for (const [topic, question] of [
      ['Bully', /^OK messages/],
      ['Chang-Roberts', /^ELECTION messages/],
      ['Raft votes', /^Votes/],
    ] as const) {
      const details = editor
        .locator('details')
        .filter({ has: page.locator('summary', { hasText: new RegExp(`^${topic}`) }) });
      await details.locator('summary').click();
      await details.getByRole('checkbox', { name: question }).check();
    }
    await editor.getByRole('button', { name: 'Print' }).click();
    const dialog = page.getByRole('dialog');
    await expect(dialog.getByRole('textbox')).toBeFocused();
    await page.keyboard.type('120');
    await expect(dialog.getByRole('status')).toContainText('120', { timeout: 30_000 });
    await expect(dialog).toContainText('How many OK messages are sent?');
    await dialog.getByRole('button', { name: 'Print', exact: true }).click();
    expect(await counts.jsonValue()).toEqual({ clicks: 10, prints: 1 });
  },
);

test('own questions get variants, parts, a pool and a ticked answer', FULL, async ({ page }) => {
  test.slow();
  const conclave = new ConclavePage(page);
  await conclave.open();
  await conclave.chooseFromMenu('Create homework or exam');
  const editor = getEditor(page);
  const press = (name: string): Promise<void> => editor.getByRole('button', { name }).click();
  await editor.getByText('Bully', { exact: true }).click();
  await editor.getByRole('checkbox', { name: /^OK messages/ }).check();
  await expect(page.locator('header').first()).toContainText('Bully');
  await press('About this run');
  await editor.getByRole('textbox', { name: 'Question title' }).fill('Mine');
  await press('Which node is the leader at the end');
  await expect(editor).toContainText(/Correct answer: \d+/);

  await editor.getByRole('checkbox', { name: 'Give each student a different variant' }).check();
  const answer = editor.getByText(/^Answer for student/);
  await expect(answer).toHaveText(/student 1: \d+$/);
  const first = await answer.innerText();
  await press('Next variant');
  await expect(answer).toHaveText(/student 2: \d+$/);
  await editor.getByRole('textbox', { name: 'Variant for student ID' }).fill('1');
  await expect(answer).toHaveText(first);
  await expect(
    editor.getByRole('table', { name: /answers in 100 sampled variants/ }),
  ).toBeVisible();
  await expect(editor).not.toContainText('guessing or copying');

  const fewestDown = editor.getByRole('spinbutton', { name: 'Down, besides the leader: minimum' });
  await fewestDown.fill('30');
  await expect(editor.getByRole('alert')).toContainText('fewer than two are up');
  await page.keyboard.press('Control+z');
  await expect(answer).toHaveText(first);

  await editor.getByRole('combobox', { name: 'Alternative of' }).selectOption({ index: 1 });
  await expect(editor.getByText(/Alternative \d of 2/)).toHaveCount(2);
  await editor.getByRole('combobox', { name: 'Alternative of' }).selectOption({ index: 0 });
  await press('Add another question about this run');
  await press('Custom question');
  await editor.getByRole('textbox', { name: 'Question', exact: true }).fill('Is this a ring?');
  await editor.getByRole('textbox', { name: 'Answer 1' }).fill('Yes');
  await editor.getByRole('textbox', { name: 'Answer 2' }).fill('No');
  await editor.getByRole('radio', { name: 'Answer 2 is correct' }).check();
  await editor.getByRole('spinbutton', { name: 'Points' }).fill('2');
  await expect(editor).toContainText('“No” is correct in 100% of the variants');

  await press('Preview');
  const player = page.getByRole('complementary', { name: 'Lesson', exact: true });
  await expect(player).toContainText('Is this a ring?');
  await player.getByRole('button', { name: 'End preview' }).click();

  await press('Save and share');
  await editor.getByRole('textbox', { name: 'Title (shown to students)' }).fill('Week 3');
  const [download] = await Promise.all([page.waitForEvent('download'), press('Save as a file')]);
  const saved = JSON.parse(await readFile(await download.path(), 'utf8')) as Lesson;
  expect(saved).toMatchObject({
    mode: 'homework',
    scenes: [
      { title: 'Bully: OK messages', vary: { ids: true } },
      { title: 'Mine', vary: { ids: true }, ask: { answer: { type: 'node' } } },
      { sameRunAs: 'Mine', ask: { points: 2, options: [{ right: false }, { right: true }] } },
    ],
  });
  await press('Grade submissions');
  await expect(conclave.dialog).toContainText('Week 3');
});

test(
  'only its author is offered the key of a homework with a text-only alternative',
  FULL,
  async ({ page }) => {
    test.slow();
    const conclave = new ConclavePage(page);
    await conclave.open();
    await conclave.chooseFromMenu('Create homework or exam');
    const editor = getEditor(page);
    const press = (name: string | RegExp): Promise<void> =>
      editor.getByRole('button', { name }).click();
    for (const [text, next] of [
      ['Why?', 'Add an alternative'],
      ['How?', 'Save and share'],
    ] as const) {
      await press(/^Multiple choice$/);
      await editor.getByRole('textbox', { name: 'Question', exact: true }).fill(text);
      await editor.getByRole('textbox', { name: 'Answer 1' }).fill('Yes');
      await editor.getByRole('textbox', { name: 'Answer 2' }).fill('No');
      await press(next);
    }
    await expect(editor).toContainText('Total: 1 point.');
    await expect(editor.getByRole('button', { name: /^Untitled homework/ })).toBeVisible();
    const [download] = await Promise.all([page.waitForEvent('download'), press('Save as a file')]);
    const file = await download.path();
    await dropFile(page, JSON.parse(await readFile(file, 'utf8')) as object);
    const tools = page.getByRole('group', { name: 'For instructors' });
    const print = tools.getByRole('button', { name: 'Print' });
    await print.click();
    await expect(conclave.dialog).toContainText('30 sheets are ready, on 30 pages.');

    await page.evaluate(() => localStorage.clear());
    await page.reload();
    await expect(page.getByRole('textbox', { name: 'Student ID' })).toBeVisible();
    await expect(print).toHaveCount(0);
    await page.getByText('For instructors').click();
    await page.locator('input[name="Choose homework file"]').setInputFiles(file);
    await tools.getByRole('button', { name: 'Grade' }).click();
    await expect(conclave.dialog.getByRole('combobox', { name: 'Homework' })).toContainText(
      'Untitled homework',
    );
  },
);
