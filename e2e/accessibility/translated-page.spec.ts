/** Tests that the page works under imitations of the browsers' Translate, which turn its text into upper case. */
import type { Locator, Page } from 'playwright/test';
import { decodeSubmission } from '../../src/lessons/submission';
import { dropFile } from '../support/dropFile';
import { HomeworkPage } from '../support/homeworkPageObject';
import { listStaleText, startTranslator, TRANSLATORS } from '../support/imitatedTranslator';
import { openRun } from '../support/openRun';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ProgramEditorPage } from '../support/programEditorPageObject';
import { createShareLink } from '../support/runMomentShareLinks';

const SIDES = {
  title: 'Sides',
  scenario: 'raft/old-leader',
  from: { atMs: 350 },
  until: { when: 'seated' },
  show: { pace: 1000 },
  say: '{{oldLeader}} is on the smaller side, and answers no RequestVote.',
  ask: {
    text: 'Which side can elect a **new** leader?',
    options: [
      { text: 'The minority', right: false },
      { text: 'The majority', right: true, because: '{{leader}} got three votes.' },
    ],
  },
};

const WINNER = {
  title: 'Winner',
  scenario: { v: 2, algorithm: 'bully', nodes: 4, seed: '1' },
  until: { when: 'seated' },
  show: { pace: 1000 },
  ask: { text: 'Who wins?', answer: { type: 'node', of: 'leader' } },
};

/** Ignores case, unlike the page objects. */
const findButton = (page: Page, name: string): Locator =>
  page.getByRole('button', { name: new RegExp(`^${name}$`, 'i') });

async function expectIntact(page: Page): Promise<void> {
  await expect(page.locator('.failed, .trouble')).toHaveCount(0);
  expect(await listStaleText(page)).toEqual([]);
}

for (const translator of TRANSLATORS) {
  // Only Chrome keeps a name that stands inside a sentence.
  const inSentence = (name: string): string =>
    translator === 'Chrome' ? name : name.toUpperCase();

  test.describe(`translated as by ${translator}`, FULL, () => {
    test('a failover is told, and keeps its clock', async ({ page }) => {
      const conclave = await openRun(page);
      const old = await conclave.leader();
      await conclave.pause();
      await conclave.openPanel('Steps');
      await startTranslator(page, translator);
      await page.keyboard.press('c');
      await conclave.expectCrashed(old);
      await page.keyboard.press('n');
      const next = await conclave.leader();
      await expect(conclave.nodeStates).toContainText(`${old.toUpperCase()}: CRASHED`);
      await expect(conclave.details).toContainText(/SENDS.*RequestVote/);
      await expect(page.locator('[data-caption]')).toContainText(
        new RegExp(`${inSentence(next)}.* LEADER`),
      );
      await expect(page.locator('[data-clock]')).toContainText(' ms');
      await expectIntact(page);
      await conclave.details.getByRole('tab', { name: 'Overview' }).click();
      await page.keyboard.press('u');
      await conclave.expectCrashed(old, false);
      await expectIntact(page);
    });

    test('a lesson grades its answers', async ({ page }) => {
      const { conclave, panel } = new HomeworkPage(page);
      await conclave.open();
      await startTranslator(page, translator);
      await dropFile(page, { v: 1, title: 'Elections', scenes: [SIDES, WINNER] });
      await expect(panel).toContainText(
        `${inSentence('n1')} IS ON THE SMALLER SIDE, AND ANSWERS NO ${inSentence('RequestVote')}.`,
      );
      await findButton(page, '.*The majority').click();
      await expect(panel).toContainText(
        new RegExp(`\\bCORRECT\\..*${inSentence('n5')} GOT THREE VOTES`),
      );
      await expectIntact(page);
      await findButton(page, 'Next').click();
      await panel.getByRole('radio', { name: 'n4', exact: true }).check();
      await findButton(page, 'Check answer').click();
      await findButton(page, 'Finish').click();
      await expect(panel).toContainText('2 OF 2');
      await expectIntact(page);
    });

    test('homework submits the answers that were chosen', async ({ page }) => {
      const { conclave, panel } = new HomeworkPage(page);
      await conclave.open();
      await startTranslator(page, translator);
      await dropFile(page, { v: 1, title: 'Week 3', mode: 'homework', scenes: [SIDES, WINNER] });
      await panel.getByRole('textbox', { name: 'Student ID' }).fill('s42');
      await page.keyboard.press('Enter');
      await panel.getByRole('radio', { name: 'The majority' }).check();
      await findButton(page, 'Next').click();
      await panel.getByRole('radio', { name: 'n4', exact: true }).check();
      await expectIntact(page);
      await findButton(page, 'Review( and submit)?').first().click();
      await findButton(page, 'Copy submission link').click();
      const link = await panel.getByRole('textbox', { name: 'Submission link' }).inputValue();
      expect(decodeSubmission(link)).toMatchObject({
        value: {
          studentId: 's42',
          answers: [{ response: { value: 1 } }, { response: { value: 'n4' } }],
        },
      });
      await expectIntact(page);
    });

    test('a lab runs its tests, and keeps its code', async ({ page }) => {
      const editor = new ProgramEditorPage(page);
      await editor.openAssignment('ring');
      await startTranslator(page, translator);
      const source = `export default {
topology: 'ring',
init: () => ({ leader: null }),
onStart(state, node) { node.send(node.next, 'ELECTION', { id: node.id }); },
onMessage: { ELECTION(state, node, { id }) { state.leader = id; } },
};`;
      await editor.replaceCode(source);
      await editor.runTests.click();
      await expect(editor.testSummary).toHaveText(/^\d OF 7 TESTS PASSED$/);
      await editor.showFailedRun('Three nodes');
      await expect(editor.stateChanges).toContainText('leader: ');
      await editor.expectSource(source);
      await expectIntact(page);
    });

    test('the embedded view steps through a run', async ({ page }) => {
      const link = await createShareLink({ v: 2, algorithm: 'raft', nodes: 3, seed: '7' });
      await page.goto(`./embed.html${link}`);
      const caption = page.locator('[data-caption]');
      await expect(caption).toBeVisible();
      await startTranslator(page, translator);
      await findButton(page, 'Play').click();
      await expect(page.getByRole('list', { name: 'Node states' })).toContainText('IS THE LEADER');
      await expectIntact(page);
    });
  });
}
