/** Tests the Textbook collection, the answer in the Overview and the worked solution. */
import { ConclavePage } from '../support/conclavePageObject';
import {
  ExerciseAnswer,
  ExerciseAttempt,
  ExerciseForm,
  WorkedSolutionDialog,
} from '../support/exercisePageObjects';
import { downloadFile } from '../support/fileTransfer';
import { CommandPalettePage } from '../support/commandPalettePageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { PresentationPage } from '../support/presentationPageObject';
import { TextAlternativePage } from '../support/textAlternativePageObject';
import { createShareLink } from '../support/runMomentShareLinks';
import { chooseOption } from '../support/select';

test(
  'an exercise hides its answer until asked, has a worked solution, and switches conventions',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const answer = new ExerciseAnswer(conclave);
    await conclave.open();
    await answer.openFromLibrary('van steen bully');
    await expect(answer.region).toContainText('Process 4 is the first to notice');
    await conclave.expectPlaying(false);
    await answer.nextRound.click();
    await expect(answer.total).toHaveText('3');
    await expect(conclave.details).not.toContainText(/Winner|Worst case/);

    await answer.show.click();
    await expect(answer.winner('6')).toBeVisible();
    await expect(answer.total).toHaveText('15');
    await expect(conclave.details).toContainText('n² − n − 1 = 55');
    await expect(answer.wholePage).not.toContainText(/\d,000 delays/);

    await test.step('the worked solution is previewed, downloaded and printed', async () => {
      const solution = new WorkedSolutionDialog(conclave);
      await solution.opener.click();
      await expect(solution.preview).toContainText('After Tanenbaum and van Steen');
      await expect(solution.preview).toContainText('Node 6 wins. The election takes 15 messages');
      await expect(solution.picture(/^ELECTION: 4\s→\s5, 6, 7/)).toBeVisible();
      expect((await downloadFile(solution.download)).text).toContain('Node 6 wins.');
      expect((await downloadFile(solution.downloadFigure('SVG'))).text).toContain('Crashed: 7.');
      const { bytes } = await downloadFile(solution.downloadFigure('PNG'));
      expect(String(bytes.subarray(1, 4))).toBe('PNG');
      await page.emulateMedia({ media: 'print' });
      await expect(solution.printedSheet).toBeVisible();
      await expect(solution.app).toBeHidden();
      await expect(solution.preview).toBeHidden();
      await page.emulateMedia({ media: 'screen' });
      await solution.close.click();
      await expect(solution.printedSheet).toHaveCount(0);
    });

    const toCrashed = answer.convention('Messages to a crashed node');
    await toCrashed.focus();
    await page.keyboard.press('ArrowRight');
    await expect(answer.total).toHaveText('12');
    await expect(toCrashed).toBeFocused();
    await expect
      .poll(() => conclave.getLinkInUrl()?.document['counting'])
      .toEqual({ toCrashedNodes: false });
    expect(conclave.getLinkInUrl()?.document['about']).toContain('Source: Tanenbaum and van Steen');
    await conclave.undo.click();
    await expect(answer.total).toHaveText('15');
    await chooseOption(answer.convention('COORDINATOR goes to'), 'all');
    await expect(answer.total).toHaveText('16');
  },
);

test('an own exercise takes the answer, with a hint, and then plays', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const [form, answer] = [new ExerciseForm(conclave), new ExerciseAnswer(conclave)];
  const attempt = new ExerciseAttempt(conclave);
  await conclave.open();
  await form.open();
  await form.choose('Bully');
  await form.type(form.ids, '0-7');
  await form.type(form.starters, '4');
  await page.keyboard.press('Enter');
  await attempt.chooseNode('6');
  await expect(attempt.feedback).toContainText('Correct.');
  await expect(attempt.next).toBeFocused();
  await page.keyboard.press('Enter');

  await attempt.enter(99);
  await expect(attempt.feedback).toContainText(/Try once more.*Hint: .* one election each/);
  await attempt.enter(98);
  await expect(attempt.feedback).toContainText(/Incorrect\..*Correct answer: 6/);
  await attempt.next.click();
  await attempt.skip.click();

  await test.step('an answer under another convention is recognized', async () => {
    await attempt.enter(12);
    await expect(attempt.feedback).toContainText('set “Messages to a crashed node” to');
    await answer.convention('Messages to a crashed node').press('ArrowRight');
    await expect(attempt.feedback).toContainText('Correct.');
    await attempt.next.click();
  });

  await test.step('the answers outlast a visit to another page', async () => {
    await conclave.goToPage('Learn');
    await conclave.goToPage('Simulate');
    await expect(attempt.box).toContainText('ELECTION messages: 3 (you answered 98)');
    await expect(answer.total).toHaveText('0');
  });

  await test.step('the answers outlast a reload', async () => {
    await page.reload();
    await expect(attempt.box).toContainText('ELECTION messages: 3 (you answered 98)');
    await expect(attempt.box).toContainText('Question 5 of 5');
  });

  await attempt.enter(4);
  await expect(attempt.feedback).toContainText('Correct.');
  await conclave.expectPlaying(true);
  await answer.show.click();
  await expect(answer.winner('6')).toBeVisible();
  await expect(attempt.feedback).toContainText('Correct.');

  await answer.edit.click();
  await form.start.click();
  await expect(attempt.box).toContainText('Question 1 of 5');
});

test(
  'Raft exercises show their logs, and the answer explains each vote',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const answer = new ExerciseAnswer(conclave);
    await conclave.open();
    await answer.openFromLibrary('figure 7 can server f win');
    const { region: description } = new TextAlternativePage(page);
    await expect(description).toContainText(/The log of d ends[^.]+\.[^.]+7, 7\./);
    await expect(answer.logRows, 'the Log card has the logs').toHaveCount(0);
    await expect(conclave.details).not.toContainText('empty log');
    await expect(answer.votes).toBeHidden();
    await answer.show.click();
    await expect(answer.region).toContainText('Server f gets no vote from another node');
    await expect(answer.votes).toContainText('Its last term is higher (7 > 3)');
    await expect(answer.region).toContainText('Can win at the start: a, c, d');
    await expect(answer.logsAtStart).toBeChecked();
    await expect(answer.logRows.filter({ hasText: /^d/ })).toContainText('77');
    await expect(conclave.caption).not.toContainText('do not retry');

    await answer.openFromLibrary('figure 8 a majority is not enough');
    const logOfS5 = 'The log of S5 ends at index 2. Terms from index 1: 1, 3.';
    await expect(description).toContainText(logOfS5);
    await page.keyboard.press('.');
    for (let press = 0; press < 8; press++) await page.keyboard.press(',');
    await expect(description, 'stepping back keeps the logs').toContainText(logOfS5);
    await answer.show.click();
    await expect(answer.region).toContainText(
      'Entry 2 from term 2 was overwritten on servers S2 and S3.',
    );
    await expect(answer.region).toContainText(
      'The leader bar shows server S5 as the working leader from 3 delays',
    );
  },
);

test('the library and a run without a worked solution offer the form', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const form = new ExerciseForm(conclave);
  await conclave.open();
  await conclave.chooseFromMenu('Share');
  await conclave.button('Export').click();
  await new WorkedSolutionDialog(conclave).opener.click();
  await expect(conclave.dialog).toContainText('needs textbook timing');
  await expect(conclave.dialog).toBeFocused();
  await form.openFromOffer();
  await expect(form.dialog).toBeVisible();
  await page.keyboard.press('Escape');
  await new CommandPalettePage(conclave).run('homework', /^New exercise/);
  await expect(form.dialog).toBeVisible();
});

test('an embedded exercise opens with its initial state', FULL, async ({ page }) => {
  const link = await createShareLink({
    v: 2,
    algorithm: 'raft',
    nodes: 3,
    timing: 'textbook',
    initial: { logs: { n1: [1, 4], n2: [1, 4], n3: [1] } },
  });
  await page.goto(`./embed.html${link}`);
  const { embeddedDescription } = new ExerciseAnswer(new ConclavePage(page));
  await expect(embeddedDescription).toContainText('term 4');
  await expect(embeddedDescription).not.toContainText('term 0');
});

test(
  'an exercise in milliseconds finds the possible winners from its logs',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const answer = new ExerciseAnswer(conclave);
    await conclave.open(
      await createShareLink({
        v: 2,
        algorithm: 'raft',
        nodes: 2,
        initial: { logs: { n1: [1], n2: [1, 1] } },
        network: { links: { 'n1>n2': { delayMs: 2 }, 'n2>n1': { delayMs: 2 } } },
        untilMs: 900,
      }),
    );
    await expect(new ExerciseAttempt(conclave).box).toContainText('Question 1');
    await conclave.expectPlaying(false);
    await answer.show.click();
    await expect(answer.region).toContainText('Can win at the start: n2');
  },
);

test(
  'a run with one delay for all links is ordinary, and can be solved',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const answer = new ExerciseAnswer(conclave);
    await conclave.open(
      await createShareLink({
        v: 2,
        algorithm: 'bully',
        nodes: 3,
        network: { delayMs: 4 },
        params: { okWaitMs: 9, coordinatorWaitMs: 30 },
        initial: { leader: 'n3', down: ['n3'] },
        commands: [{ atMs: 0, do: 'timeout', node: 'n1' }],
        untilMs: 60,
        view: { at: 0 },
      }),
    );
    await expect(conclave.details).toContainText('Since the start');
    await conclave.details.getByText('Solve as an exercise').click();
    await answer.show.click();
    await expect(answer.winner('n2')).toBeVisible();
    await expect(answer.total).toHaveText('5');
    await expect(answer.count('Time in ms', 17)).toBeVisible();

    await new PresentationPage(conclave).enter();
    await expect(conclave.leaderBar).toBeVisible();
    await expect(page.getByRole('region', { name: 'Exercise' })).toHaveCount(0);
  },
);

test('the answers to a Textbook exercise outlast a reload', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const attempt = new ExerciseAttempt(conclave);
  await conclave.open('#scenario=bully/tanenbaum');
  await attempt.chooseNode('6');
  await attempt.next.click();
  await page.reload();
  await expect(attempt.box).toContainText('Question 2 of 5');
});
