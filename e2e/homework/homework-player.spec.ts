/** Tests the student's side of lessons with variants: homework from the ID to the receipt, and practice. */
import { decodeSubmission } from '../../src/lessons/submission';
import { findAxeViolations } from '../support/axeChecks';
import { CommandPalettePage } from '../support/commandPalettePageObject';
import { GradingPage } from '../support/gradingPageObject';
import { ExercisePage, HomeworkPage, findBullyWinner } from '../support/homeworkPageObject';
import { LessonPage } from '../support/lessonPageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { LAPTOP, PHONE } from '../support/screens';

const BULLY = {
  title: 'Messages',
  scenario: 'bully/tanenbaum',
  vary: { nodes: [5, 7], ids: true, starters: 1 },
  ask: { text: 'How many messages?', answer: { type: 'number', of: 'messages' } },
};

const WINNER = {
  title: 'Winner',
  scenario: 'bully/tanenbaum',
  sameRunAs: 'Messages',
  ask: { text: 'Who wins?', answer: { type: 'node', of: 'leader' } },
};

const CANDIDATES = {
  title: 'Candidates',
  scenario: 'bully/tanenbaum',
  ask: { text: 'Who starts an election?', answer: { type: 'nodes', of: 'candidates' } },
};

const TICKED = {
  title: 'Sides',
  scenario: 'raft/old-leader',
  from: { atMs: 350 },
  until: { when: 'seated' },
  ask: {
    text: 'Which side can elect a leader?',
    options: [
      { text: 'The minority', right: false },
      { text: 'The majority', right: true },
    ],
  },
};

const TASK = {
  title: 'Failover',
  scenario: { v: 2, algorithm: 'bully', nodes: 5, seed: '1' },
  from: { when: 'seated' },
  show: { pace: 1000 },
  task: { text: 'Get a new leader elected.', goal: { when: 'seated' } },
};

const HOMEWORK = {
  v: 1,
  title: 'Week 3',
  mode: 'homework',
  scenes: [BULLY, WINNER, CANDIDATES, TICKED, TASK],
};

test(
  'does homework across a reload, and opens its submission as a receipt',
  FULL,
  async ({ page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    const homework = new HomeworkPage(page);
    const { conclave, panel, givens, number, next } = homework;
    await homework.openFile(HOMEWORK);
    await expect(panel).toContainText('Your questions depend on your student ID.');
    await homework.enter('s1234576');
    const mistyped = await givens.innerText();
    await number.fill('99');
    await homework.changeId.click();
    await homework.enter('s1234567');
    await expect(givens).not.toHaveText(mistyped, { useInnerText: true });
    await expect(number).toHaveValue('');

    // Neither the run nor a shortcut shows the answer.
    for (const key of ['End', 'Shift+S', 'f']) await next.press(key);
    for (const hidden of [conclave.stage, conclave.leaderBar, conclave.details])
      await expect(hidden).toBeHidden();
    // Nor does Search, which could otherwise share or export the run.
    const palette = new CommandPalettePage(conclave);
    await conclave.page.getByRole('button', { name: /^Search/ }).click();
    await palette.field.fill('shortcuts');
    await expect(palette.option(/^Show keyboard shortcuts/)).toBeAttached();
    await palette.field.fill('share');
    await expect(palette.option(/^Share\b/)).toHaveCount(0);
    await conclave.closeDialog();
    await number.fill('twelve');
    await expect(panel).toContainText('is not a number');
    await number.fill('12');
    await number.press('Enter');
    const winner = findBullyWinner(await givens.innerText());
    await homework.choice(winner).check();
    await expect(panel).not.toContainText(/correct/i);
    await next.click();
    await expect(panel).toContainText('Who starts an election?');
    await next.click();
    await homework.choice(/The majority/).check();
    // In a lesson, "leader" would open its definition.
    await expect(homework.question).toContainText('leader');
    await expect(homework.glossaryTerms).toHaveCount(0);
    await expect(conclave.stage).toBeVisible();
    await expect(conclave.leaderBar).toBeHidden();
    await next.click();
    await expect(panel).toContainText('Get a new leader elected.');
    await page.keyboard.press('c');
    await expect(panel).toContainText('Done.');

    await page.reload();
    await homework.enter('s1234567');
    await expect(panel).toContainText('Done.');
    await homework.review.click();
    await expect(panel).toContainText('Not answered: 1 of 5.');
    await expect(panel).toContainText('Option B: The majority');
    await homework.editAnswer('Messages');
    await expect(number).toHaveValue('12');
    await number.fill('1400');
    await homework.review.click();
    const link = await homework.copySubmissionLink();
    await expect(panel).toContainText('Link copied.');
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(link);
    expect(decodeSubmission(link)).toMatchObject({
      value: {
        studentId: 's1234567',
        answers: [
          { questionId: 'Messages', response: { value: 1400 } },
          { response: { value: winner } },
          { questionId: 'Candidates' },
          { response: { type: 'choice', value: 1 } },
          { commands: [{ do: 'crash' }] },
        ],
      },
    });
    const file = await homework.downloadSubmission();
    expect(decodeSubmission(file.text)).toEqual(decodeSubmission(link));

    await page.goto(link);
    await page.reload();
    await expect(homework.receiptRows).toHaveText([
      'QuestionAnswer',
      'Messages1400',
      `Winner${winner}`,
      'CandidatesNot answered',
      'SidesOption B',
      'Failover1 action',
    ]);
    await homework.gradeReceipt.click();
    const grading = new GradingPage(conclave);
    await expect(grading.main).toContainText('open the file that you handed out');
    await grading.openLesson(Buffer.from(JSON.stringify(HOMEWORK)));
    await expect(grading.pastedLinks).toHaveValue(/#h=/);
    // The winner, the ticked option and the task are correct.
    await expect(grading.totals).toHaveText('3');
  },
);

test(
  'gives feedback on typed answers in a lesson, and draws another instance',
  FULL,
  async ({ page }) => {
    const lesson = new ExercisePage(page);
    const { panel, givens, number, verdict, check } = lesson;
    await lesson.openFile({ v: 1, title: 'Bully', scenes: [BULLY, WINNER, CANDIDATES] });
    await number.fill('0');
    await number.press('Enter');
    await expect(verdict).toContainText(/Incorrect\..*Correct answer: (\d+).*\s=\s\1\./);
    const first = await givens.innerText();
    await lesson.anotherOne.click();
    await expect(givens).not.toHaveText(first, { useInnerText: true });
    await lesson.skip.click();
    await expect(panel).toContainText('Who wins?');
    await lesson.choice(findBullyWinner(await givens.innerText())).check();
    await check.click();
    await expect(verdict).toContainText('Correct.');
    await lesson.next.click();
    await lesson.tickNodes('4', '5', '6');
    await check.click();
    await expect(verdict).toContainText('Correct.');
    await lesson.finish.click();
    await expect(panel).toContainText('Correct on the first try: 2 of 3.');
  },
);

test('keeps the givens in view beside a long explanation', FULL, async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  const { conclave, givens, number, check, verdict } = new ExercisePage(page);
  await page.goto('./#practice=raft-log&instance=380140');
  await new LessonPage(conclave).goToScene('A write during a partition');
  await number.fill('11');
  await check.click();
  await expect(verdict).toContainText('Correct answer: 11');
  await expect(givens).toBeInViewport({ ratio: 1 });
});

test('the givens stay in view after the last answer of practice', FULL, async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  const practice = new ExercisePage(page);
  const lesson = new LessonPage(practice.conclave);
  await page.goto('./#practice=ring-list&instance=1');
  await lesson.goToScene('Rounds');
  await practice.number.fill('999');
  await practice.check.click();
  await lesson.option('Show the solution').click();
  await expect(lesson.nextActivities).toHaveCount(3);
  await expect(practice.givens).toBeInViewport({ ratio: 1 });
  await lesson.nextActivities.last().click({ trial: true });
  await practice.back.click();
  await expect(lesson.nextActivities).toHaveCount(0);
});

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true });

  test(
    'practices a topic without axe violations, and reproduces an instance from its URL',
    FULL,
    async ({ page }) => {
      const practice = new ExercisePage(page);
      const { conclave, panel, givens, check } = practice;
      await conclave.open();
      await practice.openPracticeTopics();
      expect(await findAxeViolations(page)).toEqual([]);
      await practice.practiceTopic(/Bully/).click();
      await expect(practice.figure).toBeVisible();
      expect(await findAxeViolations(page)).toEqual([]);
      const first = await givens.innerText();
      await expect(practice.practiceLabel).toBeVisible();
      await expect(check).toBeInViewport({ ratio: 1 });
      expect((await givens.boundingBox())!.y, 'the givens come before the answer').toBeLessThan(
        (await practice.choice('None').boundingBox())!.y,
      );
      await practice.figure.getByText(findBullyWinner(first), { exact: true }).tap();
      await expect(practice.choice(findBullyWinner(first))).toBeChecked();
      await check.click();
      await expect(panel).toContainText('1 correct of 1 answered');
      await practice.next.click();
      await practice.number.fill('0');
      await check.click();
      await expect(panel).toContainText('1 correct of 2 answered');
      await expect(practice.verdict).toContainText('Try once more.');
      await expect(practice.verdict).toContainText(/Hint: .* one election each/);
      await expect(panel).not.toContainText('Correct answer');
      await check.click();
      await expect(panel).toContainText('Correct answer');
      await page.reload();
      await expect(panel).toContainText('1 correct of 2 answered');
      await expect(panel).toContainText('Your answer: 0');
      await expect(panel).toContainText('Same cluster as in the previous question.');
      await practice.back.click();
      await expect(practice.verdict).toContainText('Correct.');
      await expect(givens).toHaveText(first, { useInnerText: true });
      await practice.next.click();
      await expect(panel).toContainText('Your answer: 0');
      await practice.openWorkedSolution();
      await expect(conclave.dialog).toContainText('How many ELECTION messages are sent?');
      expect(await findAxeViolations(page)).toEqual([]);
      await page.keyboard.press('Escape');
      await practice.watchRun.click();
      await expect(conclave.leaders).toHaveCount(1);
      const url = page.url();
      await practice.anotherOne.click();
      await expect(practice.choice('None')).toBeVisible();
      await expect(panel).toContainText('1 correct of 2 answered');
      await expect(page).not.toHaveURL(url);
      await page.goto('#practice');
      await expect(practice.practiceTopic(/Bully/)).toBeVisible();
      await page.goto('#practice=bully');
      await expect(page).toHaveURL(/#practice=bully&instance=/);
      await expect(practice.choice('None')).toBeVisible();

      const lesson = new LessonPage(conclave);
      await lesson.goToScene('OK messages');
      await practice.number.fill('999');
      await check.click();
      await lesson.option('Show the solution').click();
      await expect(lesson.nextActivities.first()).toBeInViewport();
      await practice.watchRun.click();
      await expect(conclave.stage).toBeVisible();
      await expect(lesson.nextActivities.first()).toBeInViewport();
    },
  );

  test('the screens of homework have no axe violations', FULL, async ({ page }) => {
    const homework = new HomeworkPage(page);
    await homework.openFile(HOMEWORK);
    await expect(homework.idField).toBeVisible();
    expect(await findAxeViolations(page)).toEqual([]);
    await homework.enter('42');
    for (const { ask } of [BULLY, WINNER, CANDIDATES, TICKED]) {
      await expect(homework.panel).toContainText(ask.text);
      expect(await findAxeViolations(page)).toEqual([]);
      await homework.next.click();
    }
    await homework.review.click();
    const link = await homework.copySubmissionLink();
    expect(await findAxeViolations(page)).toEqual([]);
    await page.goto(link);
    await expect(homework.conclave.dialog).toContainText('Week 3');
    expect(await findAxeViolations(page)).toEqual([]);
  });
});
