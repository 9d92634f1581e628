/** Tests the student's side of lessons with variants: homework from the ID to the receipt, and practice. */
import AxeBuilder from '@axe-core/playwright';
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright/test';
import { decodeSubmission } from '../../src/lessons/homework/submission';
import { ConclavePage } from '../support/conclavePageObject';
import { dropFile } from '../support/dropFile';
import { expect, FULL, test } from '../support/playwrightFixtures';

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

function locate(page: Page) {
  const lesson = page.getByRole('complementary', { name: 'Lesson' });
  const givens = lesson.getByRole('list', { name: 'Givens' });
  const press = (name: string) => lesson.getByRole('button', { name, exact: true }).click();
  return { lesson, givens, press, number: lesson.getByLabel('Your answer (a number)') };
}

async function expectNoAxeViolations(page: Page): Promise<void> {
  const { violations } = await new AxeBuilder({ page }).analyze();
  expect(violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`))).toEqual(
    [],
  );
}

async function enterStudentId(page: Page, id: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Student ID' }).fill(id);
  await page.keyboard.press('Enter');
  await expect(page.getByText(`Student ID: ${id}`)).toBeVisible();
}

/** The highest ID has crashed, so the next highest that is not down wins. */
function findBullyWinner(givens: string): string {
  const ids = /Nodes (.*?) run /.exec(givens)?.[1]?.match(/\d+/g) ?? [];
  const down: readonly string[] = /[^.]* also down/.exec(givens)?.[0].match(/\d+/g) ?? [];
  const others = ids.filter((id) => !down.includes(id));
  return String(others.map(Number).sort((a, b) => b - a)[1]);
}

test(
  'does homework across a reload, and opens its submission as a receipt',
  FULL,
  async ({ page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    const conclave = new ConclavePage(page);
    const { lesson, givens, press, number } = locate(page);
    await conclave.open();
    await dropFile(page, HOMEWORK);
    await expect(lesson).toContainText('Your questions depend on your student ID.');
    await enterStudentId(page, 's1234576');
    const mistyped = await givens.innerText();
    await number.fill('99');
    await press('Change');
    await enterStudentId(page, 's1234567');
    await expect(givens).not.toHaveText(mistyped, { useInnerText: true });
    await expect(number).toHaveValue('');

    // Neither the run nor a shortcut shows the answer.
    for (const key of ['End', 'i', 'f'])
      await lesson.getByRole('button', { name: 'Next' }).press(key);
    for (const hidden of [conclave.stage, conclave.leaderBar, conclave.details])
      await expect(hidden).toBeHidden();
    await number.fill('twelve');
    await expect(lesson).toContainText('is not a number');
    await number.fill('12');
    await number.press('Enter');
    const winner = findBullyWinner(await givens.innerText());
    await lesson.getByRole('radio', { name: winner, exact: true }).check();
    await expect(lesson).not.toContainText(/correct/i);
    await press('Next');
    await expect(lesson).toContainText('Who starts an election?');
    await press('Next');
    await lesson.getByRole('radio', { name: 'The majority' }).check();
    // In a lesson, "leader" would open its definition.
    await expect(lesson.locator('#lesson-ask')).toContainText('leader');
    await expect(lesson.locator('#lesson-ask').getByRole('button')).toHaveCount(0);
    await expect(conclave.stage).toBeVisible();
    await expect(conclave.leaderBar).toBeHidden();
    await press('Next');
    await expect(lesson).toContainText('Get a new leader elected.');
    await page.keyboard.press('c');
    await expect(lesson).toContainText('Done.');

    await page.reload();
    await expect(lesson).toContainText('Done.');
    await press('Review and submit');
    await expect(lesson).toContainText('Not answered: 1 of 5.');
    await expect(lesson).toContainText('Option B: The majority');
    await press('Messages');
    await expect(number).toHaveValue('12');
    await number.fill('1400');
    await press('Review');
    await press('Copy submission link');
    await expect(lesson).toContainText('Link copied.');
    const link = await page.evaluate(() => navigator.clipboard.readText());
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
    const downloading = page.waitForEvent('download');
    await press('Download submission file');
    const file = readFileSync(await (await downloading).path(), 'utf8');
    expect(decodeSubmission(file)).toEqual(decodeSubmission(link));

    await page.goto(link);
    await page.reload();
    await expect(conclave.dialog.getByRole('row')).toHaveText([
      'QuestionAnswer',
      'Messages1400',
      `Winner${winner}`,
      'CandidatesNot answered',
      'SidesOption B',
      'Failover1 action',
    ]);
    await conclave.button('For lecturers: grade this submission').click();
    await expect(conclave.dialog).toContainText('open the file that you handed out');
    const buffer = Buffer.from(JSON.stringify(HOMEWORK));
    await conclave.dialog
      .locator('input[type=file]')
      .first()
      .setInputFiles({ name: 'week3.json', mimeType: 'application/json', buffer });
    await expect(conclave.dialog.getByPlaceholder('Or paste links here')).toHaveValue(/#h=/);
    await conclave.dialog.getByRole('button', { name: 'Grade', exact: true }).click();
    // The winner, the ticked option and the task are correct.
    await expect(conclave.dialog.locator('td.homework-grading__total')).toHaveText('3');
  },
);

test(
  'gives feedback on typed answers in a lesson, and draws another instance',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const { lesson, givens, press, number } = locate(page);
    await conclave.open();
    await dropFile(page, { v: 1, title: 'Bully', scenes: [BULLY, WINNER, CANDIDATES] });
    await number.fill('0');
    await number.press('Enter');
    await expect(lesson.getByRole('status')).toContainText(
      /Incorrect\..*Correct answer: (\d+).* = \1\./,
    );
    const first = await givens.innerText();
    await press('Another one');
    await expect(givens).not.toHaveText(first, { useInnerText: true });
    await press('Skip');
    await expect(lesson).toContainText('Who wins?');
    await lesson
      .getByRole('radio', { name: findBullyWinner(await givens.innerText()), exact: true })
      .check();
    await press('Check answer');
    await expect(lesson.getByRole('status')).toContainText('Correct.');
    await press('Next');
    for (const name of ['4', '5', '6']) await lesson.getByRole('checkbox', { name }).check();
    await press('Check answer');
    await expect(lesson.getByRole('status')).toContainText('Correct.', { timeout: 20_000 });
    await press('Finish');
    await expect(lesson).toContainText('Correct on the first try: 2 of 3.');
  },
);

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('practices a topic, and reproduces an instance from its URL', FULL, async ({ page }) => {
    const conclave = new ConclavePage(page);
    const { lesson, givens, press, number } = locate(page);
    await conclave.open();
    await conclave.button('Learn').click();
    await conclave.dialog.getByRole('searchbox').fill('practice');
    await conclave.button('Practice exercises').click();
    await conclave.dialog
      .getByRole('button', { name: /^Bully/ })
      .first()
      .click();
    await expect(lesson.getByRole('img').first()).toBeVisible();
    await expectNoAxeViolations(page);
    const first = await givens.innerText();
    await page.reload();
    await expect(givens).toHaveText(first, { useInnerText: true });
    await expect(lesson.getByText('Practice', { exact: true })).toBeVisible();
    await expect(conclave.button('Check answer')).toBeInViewport({ ratio: 1 });
    await lesson.getByRole('radio', { name: findBullyWinner(first), exact: true }).check();
    await press('Check answer');
    await expect(lesson).toContainText('1 of 1 correct');
    await press('Next');
    await number.fill('0');
    await press('Check answer');
    await expect(lesson).toContainText('1 of 2 correct');
    await page.reload();
    await expect(lesson).toContainText('1 of 2 correct');
    await expect(lesson).toContainText('Your answer: 0');
    await expect(lesson).toContainText('Same cluster as in the previous question.');
    await press('Back');
    await expect(lesson.getByRole('status')).toContainText('Correct.');
    await press('Next');
    await expect(lesson).toContainText('Your answer: 0');
    await press('Worked solution');
    await expect(page.getByRole('dialog')).toContainText('How many ELECTION messages are sent?');
    await expect(page.getByRole('dialog').getByRole('heading', { name: 'Round 1' })).toBeVisible();
    await page.keyboard.press('Escape');
    await press('Watch the run');
    await expect(conclave.leaders).toHaveCount(1);
    const url = page.url();
    await press('Another one');
    await expect(lesson.getByRole('radio', { name: 'None' })).toBeVisible();
    await expect(lesson).toContainText('1 of 2 correct');
    await expect(page).not.toHaveURL(url);
  });

  test('the screens of homework and practice have no axe violations', FULL, async ({ page }) => {
    test.slow();
    const { lesson, press } = locate(page);
    await new ConclavePage(page).open();
    await dropFile(page, HOMEWORK);
    await expect(lesson).toContainText('Student ID');
    await expectNoAxeViolations(page);
    await enterStudentId(page, '42');
    for (const { ask } of [BULLY, WINNER, CANDIDATES, TICKED]) {
      await expect(lesson).toContainText(ask.text);
      await expectNoAxeViolations(page);
      await press('Next');
    }
    await press('Review and submit');
    await press('Copy submission link');
    await expectNoAxeViolations(page);
    await page.goto(await lesson.getByRole('textbox', { name: 'Submission link' }).inputValue());
    await expect(page.getByRole('dialog')).toContainText('Week 3');
    await expectNoAxeViolations(page);
    await page.goto('#practice');
    await expect(page.getByRole('dialog')).toContainText('Bully');
    await expectNoAxeViolations(page);
    await page.goto('#practice=bully');
    await lesson.getByRole('radio', { name: 'None' }).check();
    await press('Check answer');
    await press('Worked solution');
    await expect(page.getByRole('dialog').getByRole('heading', { name: 'Round 1' })).toBeVisible();
    await expectNoAxeViolations(page);
  });
});
