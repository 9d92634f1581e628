/** Finishes the story and the puzzles, reopens them, and moves them to other browsers by link and by backup. */
import type { Browser } from 'playwright/test';
import { CommandPalettePage } from '../support/commandPalettePageObject';
import { ConclavePage } from '../support/conclavePageObject';
import { dropFile } from '../support/dropFile';
import { downloadFile } from '../support/fileTransfer';
import { LearnPage } from '../support/learnPageObject';
import { LESSON_END_HEADING, LessonPage } from '../support/lessonPageObject';
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';

test.use({ ...PAUSED, viewport: { width: 1366, height: 768 } });

const PUZZLES = '#learn=course/be-the-network';
const SOLUTIONS = {
  1: ['Time out n1', 'n1>n2', 'n2>n1'],
  4: ['Time out n2', 'Time out n3', 'n2>n1', 'n3>n1', 'n1>n2', 'n1>n3'],
} as const;

async function solve(lesson: LessonPage, level: keyof typeof SOLUTIONS): Promise<void> {
  await lesson.goToLevel(level);
  for (const move of SOLUTIONS[level]) await lesson.move(move).click();
  await expect(lesson.conclave.button('Next level')).toBeVisible();
}

async function inFreshBrowser(
  browser: Browser,
  url: string,
  check: (conclave: ConclavePage) => Promise<void>,
): Promise<void> {
  await using context = await browser.newContext();
  const page = await context.newPage();
  await page.goto(url);
  await check(new ConclavePage(page));
}

async function expectProgress(conclave: ConclavePage, solved: number): Promise<void> {
  const learn = new LearnPage(conclave);
  await expect(learn.puzzles.getByText(`${solved} of 9 solved`)).toBeVisible();
  // Once anything else is started, Learn looks the same whether or not the story is completed.
  const flag = 'conclave.completed.lesson.course/ten-minutes';
  expect(await conclave.page.evaluate((key) => localStorage.getItem(key), flag)).toBe('true');
}

test(
  'the story and solved levels outlast reopening, and move by link and by backup',
  FULL,
  async ({ page, browser }) => {
    const first = new ConclavePage(page);
    const [lesson, learn] = [new LessonPage(first), new LearnPage(first)];
    const copyLink = async (): Promise<string> => {
      await first.button('Continue on another device').click();
      const link = await first.dialog.getByRole('textbox', { name: 'Link' }).inputValue();
      await first.closeDialog();
      return link;
    };

    await test.step('the finished story is reopened, and moves by link', async () => {
      await page.goto('./#learn=course/story&scene=30');
      await first.button('Finish').click();
      await expect(lesson.title).toHaveText(LESSON_END_HEADING);
      await lesson.exit.click();
      await learn.activity('Leader election in ten minutes').click();
      await expect(lesson.sceneList).toHaveText('1 of 30');
      await lesson.exit.click();
      await expect(learn.nextCard).toContainText('Unit 1');
      await inFreshBrowser(browser, await copyLink(), async (second) => {
        await expect(new LearnPage(second).nextCard).toContainText('Introduction');
        await second.button('Add progress').click();
        await expect(new LearnPage(second).nextCard).toContainText('Unit 1');
      });
    });

    await test.step('the finished puzzles are reopened after a restart', async () => {
      await learn.puzzles.click();
      await solve(lesson, 1);
      await lesson.goToLevel(10);
      await first.button('Skip').click();
      await expect(lesson.panel).toContainText('Puzzles solved: 1 of 9.');
      await page.goto('about:blank');
      await page.goto('./#learn');
      await learn.puzzles.click();
      await lesson.levelList.click();
      await expect(page.getByRole('menuitemradio').filter({ hasText: 'Solved' })).toHaveText([
        /Elect n1/,
      ]);
      await page.keyboard.press('Escape');
      await lesson.exit.click();
      await expectProgress(first, 1);
    });

    const link = await copyLink();
    await inFreshBrowser(browser, link, async (second) => {
      await expect(second.dialog).toContainText(/2 completed lessons.*1 solved puzzle/);
      await second.button('Add progress').click();
      await expectProgress(second, 1);
    });

    await new CommandPalettePage(first).run('backup', /^Back up my work/);
    const backup = await downloadFile(first.button('Download backup'));
    await inFreshBrowser(browser, new URL(PUZZLES, link).href, async (third) => {
      const own = new LessonPage(third);
      await solve(own, 4);
      await own.exit.click();
      await dropFile(third.page, JSON.parse(backup.text));
      await third.button('Restore').click();
      await expectProgress(third, 2);
      await new LearnPage(third).puzzles.click();
      await expect(own.levelList).toHaveText('Level 4 of 10');
    });
  },
);
