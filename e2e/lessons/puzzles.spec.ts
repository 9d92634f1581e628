/** Solves puzzles by mouse, by keyboard and on a phone. */
import type { Locator, Page } from 'playwright/test';
import { expectNoAxeViolations } from '../support/axeChecks';
import { ConclavePage } from '../support/conclavePageObject';
import { getBox } from '../support/geometry';
import { LessonPage } from '../support/lessonPageObject';
import { openRun } from '../support/openRun';
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';
import { TOUCH_PHONE } from '../support/screens';

test.use({ ...PAUSED, permissions: ['clipboard-write'] });

const openLevel = async (page: Page, level: number): Promise<LessonPage> =>
  new LessonPage(await openRun(page, `#learn=course/be-the-network&scene=${level}`));

const findMove = (page: Page, move: string): Locator =>
  new LessonPage(new ConclavePage(page)).move(move);

const listMoves = (page: Page): Locator =>
  page.getByRole('list', { name: 'Your moves' }).getByRole('listitem');

const findSide = (page: Page, name: string): Locator =>
  page.getByRole('region', { name, exact: true });

const findCaption = (page: Page, name: string): Locator =>
  findSide(page, name).locator('[data-caption]');

test('a win by mouse is replayed with the real rule', FULL, async ({ page }) => {
  const lesson = await openLevel(page, 6);
  const { conclave, panel } = lesson;
  await expect(panel).toContainText('Level 6 of 10');
  await expect(panel).toContainText('It can be done in 8');
  await expect(panel.getByRole('insertion')).toContainText('added:');
  await expect(conclave.button('Play')).toBeHidden();
  for (const move of ['Time out n2', 'Time out n3', 'n2>n1', 'n1>n2', 'Crash n2'])
    await findMove(page, move).click();

  await test.step('Undo takes a move back, and a forbidden action makes none', async () => {
    await page.keyboard.press('ControlOrMeta+z');
    await page.keyboard.press('k');
    await page.keyboard.press('ControlOrMeta+k');
    await page.getByRole('combobox').fill('n1');
    await expect(page.getByRole('option', { name: /^Crash n1/ })).toBeVisible();
    await expect(page.getByRole('option', { name: /^(Pause|Isolate) n1/ })).toHaveCount(0);
    await page.keyboard.press('Escape');
    await expect(listMoves(page)).toHaveCount(4);
  });

  await conclave.button('Hint').click();
  await expect(panel).toContainText('Hint 1 of 3');
  await expectNoAxeViolations(page, 'playing');
  for (const move of ['Crash n1', 'Restart n1', 'n3>n1', 'n1>n3'])
    await findMove(page, move).click();
  await expect(lesson.verdict).toContainText('in 8 moves');
  await expect(findCaption(page, 'With the bug')).toContainText('votes for n3');
  await expect(findCaption(page, 'With the real rule')).toContainText('already voted');
  await expect(listMoves(page).nth(6).getByRole('button')).toHaveAttribute('aria-current', 'true');
  await expect(findSide(page, 'With the bug').locator('[data-node="n3"]')).toHaveAccessibleName(
    /leader/i,
  );
  await expect(
    findSide(page, 'With the real rule').locator('[data-node="n3"]'),
  ).toHaveAccessibleName(/candidate/i);
  await expect(page.getByRole('main')).toContainText('RequestVoteReply(1)');
  await expectNoAxeViolations(page, 'solved');

  await listMoves(page).nth(4).click();
  await expect(findCaption(page, 'With the real rule')).toContainText('n1 crashes');
  await conclave.button('Copy link to The forgetful voter').click();
  await expect(page.getByRole('log')).toContainText('Copied');
  await conclave.button('Next level').click();
  await expect(lesson.title).toHaveText('The echo');
});

test(
  'a level suggests Undo once a win takes longer than the known solution',
  FULL,
  async ({ page }) => {
    const { panel } = await openLevel(page, 1);
    for (const move of ['Time out n2', 'n2>n1']) await findMove(page, move).click();
    await expect(listMoves(page)).toHaveCount(2);
    await expect(panel).not.toContainText('Not solved yet');
    await findMove(page, 'n1>n2').click();
    await expect(panel).toContainText('Not solved yet');
  },
);

test('a level is solved by keyboard', async ({ page }) => {
  const lesson = await openLevel(page, 1);
  await expect(findMove(page, 'Time out n1')).toBeVisible();
  await page.keyboard.press('Tab');
  await expect(lesson.conclave.button('Skip to the moves in the picture')).toBeFocused();
  await page.keyboard.press('Enter');
  await test.step('Undo removes the focused message, and the focus stays on a move', async () => {
    await findMove(page, 'Time out n2').press('Enter');
    await findMove(page, 'n2>n1').press('ControlOrMeta+z');
    await expect(listMoves(page)).toHaveCount(0);
    await expect(page.locator('.held-moves :focus')).toHaveCount(1);
  });
  for (const move of ['Time out n1', 'n1>n2', 'n2>n1']) {
    const button = findMove(page, move);
    await expect(button).toBeVisible();
    const isFocused = (): Promise<boolean> => button.evaluate((one) => one.matches(':focus'));
    for (let presses = 0; presses < 6 && !(await isFocused()); presses++)
      await page.keyboard.press('ArrowDown');
    await expect(button).toBeFocused();
    await page.keyboard.press('Enter');
  }
  await expect(lesson.verdict).toContainText('n1 is the leader, in 3 moves');
  await expect(lesson.conclave.button('Next level')).toBeFocused();

  await test.step('the end counts the solved levels', async () => {
    await lesson.levelList.click();
    await page.getByText('10. The real thing').click();
    await expect(lesson.title).toHaveText('The real thing');
    await lesson.conclave.button('Skip').click();
    await expect(lesson.panel).toContainText('Puzzles solved: 1 of 9.');
  });
});

test.describe('on a phone', () => {
  test.use(TOUCH_PHONE);

  test('the picture lies between the goal and the buttons', FULL, async ({ page }) => {
    const lesson = await openLevel(page, 4);
    const { conclave } = lesson;
    for (const move of ['Time out n2', 'Time out n3', 'n2>n1', 'n3>n1', 'n1>n2'])
      await findMove(page, move).tap();
    const [text, stage, undo] = await Promise.all(
      [lesson.body, conclave.stage, conclave.button('Undo')].map((one) => getBox(one)),
    );
    expect(text!.y + text!.height).toBeLessThanOrEqual(stage!.y);
    expect(stage!.y + stage!.height).toBeLessThan(undo!.y);
    await expectNoAxeViolations(page, 'phone');

    await findMove(page, 'n1>n3').tap();
    await expect(findCaption(page, 'With the real rule')).toBeInViewport({ ratio: 1 });
    await expect(conclave.button('Next level')).toBeInViewport({ ratio: 1 });
    await conclave.button('6 moves').tap();
    await expect(listMoves(page)).toHaveCount(6);
    await lesson.retry.tap();
    await expect(conclave.button('0 moves')).toBeVisible();
  });

  test('a stuck player is pointed to a button that is in view', FULL, async ({ page }) => {
    const { conclave, verdict } = await openLevel(page, 3);
    for (const move of ['Time out n2', 'n2>n1', 'n1>n2']) await findMove(page, move).tap();
    await expect(verdict).toHaveText('Not solved yet. If you are stuck, use Undo.');
    await expect(conclave.button('Undo')).toBeInViewport({ ratio: 1 });
  });

  test('a duplicated vote has one name, and both copies can be tapped', FULL, async ({ page }) => {
    const lesson = await openLevel(page, 7);
    const { conclave } = lesson;
    for (const move of ['Time out n2', 'n2>n5']) await findMove(page, move).tap();
    const votes = conclave.button('Deliver RequestVoteReply(1, yes) from n5 to n2');
    await expect(conclave.stage).toContainText('RequestVoteReply(1)');
    await votes.dispatchEvent('pointerdown', { pointerType: 'touch' });
    await conclave.menuItem('Duplicate').tap();
    await expect(conclave.caption).toContainText('RequestVoteReply');
    await expect(votes).toHaveCount(2);
    await expect(conclave.button('Other held messages')).toBeHidden();
    await votes.first().tap();
    await expect(votes).toHaveCount(1);
    await votes.tap();
    await expect(lesson.verdict).toContainText('in 5 moves');
  });
});

test('the nodes keep their places at a puzzle’s first write', FULL, async ({ page }) => {
  const { conclave } = await openLevel(page, 8);
  await expect(conclave.stage).toContainText('None yet');
  const before = await conclave.getNodeCenter('n2');
  await findMove(page, 'Send a write to n1').click();
  await expect(conclave.stage).toContainText('No answer');
  expect(await conclave.getNodeCenter('n2')).toEqual(before);
});
