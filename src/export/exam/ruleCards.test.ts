/** Paper and question banks have the rules that a student could reopen in the player. */
import { expect, it } from 'vitest';
import { ask, loadScenes } from '../../lessons/testing/loadTestLesson';
import { buildQuestionBank } from './questionBank';
import { renderQuestion } from './quizContent';
import { renderWorksheetHtml } from './worksheetDocument';
import { buildWorksheets } from './worksheets';

const QUESTION = ask('node', 'leader');
const lesson = await loadScenes(QUESTION, { rules: ['Highest wins.'] }, QUESTION, QUESTION, {
  rules: ['Never needed.'],
});

it('prints a card once, before the first question that follows it', async () => {
  const built = await buildWorksheets(lesson, 1);
  if (!built.ok) throw new Error(built.reason);
  const html = renderWorksheetHtml(built.value, { contents: 'sheets' });
  expect(html.match(/Well\?|Highest wins|Never needed/g)).toEqual([
    'Well?',
    'Highest wins',
    'Well?',
    'Well?',
  ]);
  expect(built.warnings).toEqual([expect.stringContaining('“5” has no question')]);
});

it('repeats a card in every later question of a bank', async () => {
  const built = await buildQuestionBank(lesson, 1);
  if (!built.ok) throw new Error(built.reason);
  const texts = built.value.questions.map(({ variants }) => renderQuestion(variants[0]!, '').html);
  expect(texts.map((html) => html.includes('Highest wins'))).toEqual([false, true, true]);
});
