/** Tests the lesson editor: autosave, preview, saving as a file and opening hosted lessons. */
import { readFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright/test';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';

const getEditorPanel = (page: Page): Locator =>
  page.getByRole('complementary', { name: 'Create a lesson' });

test(
  'a draft survives a closed tab, syncs between tabs and can be saved when storage is full',
  FULL,
  async ({ page, context }) => {
    const conclave = new ConclavePage(page);
    await conclave.open();
    await conclave.leader();
    await page.keyboard.press('c');
    await conclave.expectNoLeader();
    await page.keyboard.press('Shift+L');
    const panel = getEditorPanel(page);
    await panel.getByRole('button', { name: 'Which node will be the next leader?' }).click();
    await expect(panel).toContainText('The simulation determines which answer is correct.');
    await expect(panel.getByText('correct', { exact: true })).toHaveCount(1);
    await panel.getByRole('textbox', { name: 'Text for students' }).fill('Look at the arcs.');
    await page.close({ runBeforeUnload: false });

    const open = async (): Promise<Locator> => {
      const tab = await context.newPage();
      await tab.goto('./');
      await new ConclavePage(tab).chooseFromMenu('Create a lesson');
      await getEditorPanel(tab).getByRole('button', { name: 'Add scene' }).click();
      return getEditorPanel(tab);
    };
    const one = await open();
    await one.getByRole('listitem', { name: /^1: / }).getByRole('button').last().click();
    const studentText = one.getByRole('textbox', { name: 'Text for students' });
    await expect(studentText).toHaveValue('Look at the arcs.');
    const two = await open();
    await expect(one.getByRole('listitem', { name: /^3: / })).toBeVisible();
    await expect(one).toContainText('changed in another tab');
    await one.getByRole('textbox', { name: 'Lesson title' }).fill('Week 3');
    await expect(two.getByRole('textbox', { name: 'Lesson title' })).toHaveValue('Week 3');
    const text = two.getByRole('textbox', { name: 'Text for students' });

    await two.page().evaluate(() => {
      const refuse = (): never => {
        throw new DOMException('full', 'QuotaExceededError');
      };
      Storage.prototype.setItem = refuse;
    });
    await text.fill('Who is first?');
    await expect(two.getByRole('alert')).toContainText('Save it as a file');
    await two.getByRole('button', { name: 'Save and share' }).click();
    const [download] = await Promise.all([
      two.page().waitForEvent('download'),
      two.getByRole('button', { name: 'Save as a file' }).click(),
    ]);
    expect(download.suggestedFilename()).toBe('week-3.json');
    const saved = JSON.parse(await readFile(await download.path(), 'utf8')) as unknown;
    expect(saved).toMatchObject({
      v: 1,
      title: 'Week 3',
      scenes: [{ say: 'Look at the arcs.' }, {}, { say: 'Who is first?' }],
    });
  },
);

test('scenes can be copied, reordered, trimmed, previewed and deleted', FULL, async ({ page }) => {
  test.setTimeout(90_000);
  const conclave = new ConclavePage(page);
  await conclave.open();
  await conclave.chooseFromMenu('Start or continue the course');
  const lesson = page.getByRole('complementary', { name: 'Lesson', exact: true });
  await expect(lesson.getByRole('list', { name: /How many times/ })).toBeVisible();
  await page.keyboard.press('Shift+L');
  await page.getByRole('button', { name: 'Show lesson' }).click();
  const panel = getEditorPanel(page);
  const scenes = panel.getByRole('list', { name: 'Scenes' }).locator('> li');
  await expect(scenes).toHaveAccessibleName('1: Three servers, no leader');
  await conclave.expectLeader('n5');
  await page.keyboard.press('Shift+L');
  await expect(scenes).toHaveCount(2);

  const grip = panel.getByRole('button', { name: /^Reorder “Raft”/ });
  await grip.focus();
  await page.keyboard.press('ArrowUp');
  await expect(scenes.first()).toHaveAccessibleName('1: Raft');
  await expect(grip).toBeFocused();
  await grip.hover();
  await page.mouse.down();
  await scenes.last().hover();
  await page.mouse.up();
  await expect(scenes.last()).toHaveAccessibleName('2: Raft');

  await panel.getByRole('button', { name: 'Raft', exact: true }).click();
  const end = panel.getByRole('button', { name: 'Set end' });
  await expect(end).toHaveAttribute('aria-disabled', 'true');
  await conclave.caption.locator('xpath=..').focus();
  await page.keyboard.press('c');
  await page.keyboard.press('n');
  await expect(end).not.toHaveAttribute('aria-disabled');
  const ms = await conclave.ms();
  await end.click();
  await expect(panel).toContainText(`Ends at ${ms.toLocaleString('en-US')} ms`);

  await panel.getByRole('button', { name: 'Preview' }).click();
  await expect(lesson).toContainText('2 of 2');
  await lesson.getByRole('button', { name: /^Exit the lesson/ }).click();
  await panel.getByRole('button', { name: 'Delete this scene' }).click();
  await expect(scenes).toHaveCount(1);
  await page.keyboard.press('Control+z');
  await expect(scenes).toHaveCount(2);
});

test.describe('hosted lessons', () => {
  test.use({ tolerated: [/404/] });

  test('a hosted lesson opens by URL and keeps that URL while it plays', FULL, async ({ page }) => {
    const scene = { title: 'One', scenario: 'raft/old-leader', say: 'Look at n1.' };
    await page.route('**/class/week.json', (route) =>
      route.fulfill({
        json: { v: 1, title: 'Week 3', scenes: [scene, { ...scene, title: 'Two' }] },
      }),
    );
    const lesson = page.getByRole('complementary', { name: 'Lesson' });
    await page.goto('./?lesson=class/week.json');
    await expect(lesson).toContainText('Look at n1.');
    await lesson.getByRole('button', { name: 'Skip' }).click();
    await expect(lesson).toContainText('2 of 2');
    await page.reload();
    await expect(lesson, 'a reload comes back to the scene').toContainText('2 of 2');
    expect(new URL(page.url()).hash).toBe('');
    for (const [url, problem] of [
      ['class/none.json', 'No lesson was found at class/none.json.'],
      ['https://example.org/a.json', 'must be hosted on the same site'],
    ]) {
      await page.goto(`./?lesson=${url}`);
      await expect(page.getByRole('alert')).toContainText(problem!);
    }
    await page.getByRole('button', { name: 'Open the default scenario' }).click();
    await expect(new ConclavePage(page).nodes).toHaveCount(5);
  });
});

test(
  'the editor reports truncated text, lays out Arabic right to left, and prompts to save a file',
  FULL,
  async ({ page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.addInitScript(() => {
      navigator.storage.persist = () => {
        document.documentElement.dataset['persist'] = 'requested';
        return Promise.resolve(true);
      };
    });
    const conclave = new ConclavePage(page);
    await conclave.open();
    await conclave.leader();
    await page.keyboard.press('Shift+L');
    const panel = getEditorPanel(page);
    const text = panel.getByRole('textbox', { name: 'Text for students' });
    await text.focus();
    await page.evaluate(() => navigator.clipboard.writeText(`${'a'.repeat(2000)}the rest`));
    await page.keyboard.press('ControlOrMeta+V');
    await expect(conclave.notices).toContainText('The last 8 did not fit: “the rest”');
    await panel.getByRole('textbox', { name: 'Lesson title' }).fill(`${'a'.repeat(80)}xyz`);
    await expect(conclave.notices).toContainText('limited to 80 characters. The last 3');

    const arabic = 'من هو القائد؟';
    await text.fill(arabic);
    await expect(text).toHaveCSS('direction', 'rtl');

    await expect(page.locator('html')).toHaveAttribute('data-persist', 'requested');
    await expect(panel).toContainText('stored only in your browser');
    await panel.getByRole('button', { name: 'Save and share' }).click();
    await panel.getByRole('button', { name: 'Save as a file' }).click();
    await panel.getByRole('button', { name: 'Back to scenes' }).click();
    await expect(text).toBeVisible();
    await expect(panel).not.toContainText('stored only in your browser');

    await panel.getByRole('button', { name: 'Preview' }).click();
    await expect(page.locator('#lesson-say')).toHaveCSS('direction', 'rtl');
  },
);
