/**
 * Tests what an audience sees of a scene, and counts the words of every slide of the built-in lessons.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { countWords, takeSentences } from '../lib/wordLimit';
import { createSession } from '../session/createSession';
import { loadLessonCatalog } from '.';
import type { LoadedLessonScene } from './readLesson';
import type { SceneDryRun } from './sceneDryRun';
import { finishSceneDryRun } from './sceneDryRun';
import { isNarratedStep } from './sceneSteps';
import {
  buildAnswerSlide,
  buildOpeningSlide,
  buildSolvedSlide,
  countSlideWords,
  splitRules,
  splitSummary,
} from './slides';
import { listProblems, loadScene } from './testing/loadTestLesson';

const play = (loaded: LoadedLessonScene): SceneDryRun =>
  finishSceneDryRun(loaded, createSession(loaded.scenario, loaded.algorithm));

it.each(await loadLessonCatalog())(
  '$id shows at most 30 words below a short title',
  async ({ load }) => {
    const { scenes, lesson } = await load();
    for (const page of splitSummary(lesson.end))
      expect.soft(countWords(...page), page[0]).toBeLessThanOrEqual(30);
    for (const loaded of scenes) {
      const { title, ask, task, shortSay, vary, rules } = loaded.scene;
      const run = play(loaded);
      const slides = [
        buildOpeningSlide(loaded.scene, (text) => run.fill(text)),
        ...(ask ? [buildAnswerSlide(run)] : []),
        ...(task ? [buildSolvedSlide('Done.', run.fill(task.done ?? ''))] : []),
      ];
      for (const slide of slides)
        expect.soft(countSlideWords(slide), JSON.stringify(slide)).toBeLessThanOrEqual(30);
      expect.soft(countWords(title), title).toBeLessThanOrEqual(8);
      for (const rule of rules ?? []) expect.soft(countWords(rule), rule).toBeLessThanOrEqual(25);
      expect.soft(splitRules(loaded.scene), title).toHaveLength(1);
      // Otherwise the givens or the bug's banner would add words.
      const hasGivens = loaded.scenario.timing === 'textbook' || vary;
      if (
        !isNarratedStep(lesson.scenes, scenes.indexOf(loaded)) &&
        (hasGivens || loaded.algorithm.bug)
      )
        expect.soft(shortSay, title).toBeDefined();
    }
  },
);

it.each([
  ['It took 2.5 s. n2 won. Done.', 6, 'It took 2.5 s. n2 won.'],
  ['The first sentence is always kept. Not this.', 2, 'The first sentence is always kept.'],
  ['Some, e.g. Raft, vote. Others do not.', 3, 'Some, e.g. Raft, vote.'],
  ['**One. Two.** Three.', 1, '**One. Two.**'],
  ['No period', 30, 'No period'],
])('shortens “%s” to whole sentences', (text, limit, expected) => {
  expect(takeSentences(text, limit)).toBe(expected);
});

const LONG = 'This sentence has exactly six words. '.repeat(8).trim();
const createQuestion = (short: object = {}): object => ({
  text: 'Who wins?',
  options: [
    { text: 'Nobody', right: false },
    { text: 'The highest ID', right: true, because: LONG, ...short },
  ],
});

it('cuts a long text or explanation, but never the facts of a question', async () => {
  expect(countSlideWords(buildOpeningSlide({ say: LONG }, String))).toBe(30);
  const loaded = await loadScene({ say: LONG, ask: createQuestion() });
  expect(buildOpeningSlide(loaded.scene, String).say).toBe(LONG);
  expect(countSlideWords(buildAnswerSlide(play(loaded)))).toBe(29);
});

it('prefers the short texts, which change no hash', async () => {
  const plain = await loadScene({ say: LONG, ask: createQuestion() });
  const ask = createQuestion({ shortText: 'Highest', shortBecause: 'It took {{messages}}.' });
  const short = await loadScene({ say: LONG, shortSay: 'Brief.', ask });
  expect(buildOpeningSlide(short.scene, String)).toMatchObject({
    say: 'Brief.',
    options: ['Nobody', 'Highest'],
    answer: '',
  });
  expect(buildAnswerSlide(play(short))).toMatchObject({
    answer: 'Highest',
    answerIndex: 1,
    explanation: 'It took 15.',
  });
  expect(short.instanceHash).toBe(plain.instanceHash);
  expect(await listProblems({ shortSay: '{{nothing}}' })).toContain('shortSay');
});

it('keeps the pages of rules short beside a run that plays', async () => {
  const { scene } = await loadScene({ say: 'Watch.', until: { atMs: 5 } });
  expect(splitRules({ ...scene, rules: [LONG, LONG] })).toEqual([[], [LONG], [LONG]]);
});

it.each([
  [{ titleSlide: true }, 'A title slide has no run. Add "textOnly": true.'],
  [{ textOnly: true, titleSlide: true, table: ['a'] }, 'A title slide cannot have "table".'],
  [{ textOnly: true, table: ['a'], ask: createQuestion() }, 'A table cannot have "ask".'],
  [{ textOnly: true, table: ['a'], until: { atMs: 1 } }, 'A text-only scene cannot have "until".'],
  [{ textOnly: true, table: ['|'.repeat(8)] }, 'A table can have at most 8 columns.'],
  [{ textOnly: true, table: ['{{leader}}'] }, 'A table has no run to fill its placeholders.'],
])('refuses the slide %j', async (scene, problem) => {
  expect(await listProblems(scene)).toContain(problem);
});

it('splits a summary into pages without losing a word, and keeps short paragraphs whole', () => {
  const end = `First point.\n\nSecond point.\n${LONG}\nLast point.`;
  const pages = splitSummary(end);
  expect(pages.map((page) => page.map((one) => countWords(one)))).toEqual([[2, 2], [30], [18, 2]]);
  expect(pages.flat().join(' ')).toBe(end.replaceAll(/\n+/g, ' '));
  expect(splitSummary(undefined)).toEqual([]);
});
