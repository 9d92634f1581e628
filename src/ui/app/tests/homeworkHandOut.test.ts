/**
 * Tests that homework keeps its identity in the editor, and is not handed out with unchecked scenes.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { getReleasedId } from '../../../assignments/activity';
import { initTranslations } from '../../../i18n/initTranslations';
import { loadPracticeCatalog } from '../../../lessons';
import { narrationTexts } from '../../../narration/narrationTexts';
import type { DraftScene, LessonDraft } from '../../features/lesson-editor/drafts/lessonDraft';
import { lessonToDraft } from '../../features/lesson-editor/drafts/lessonDraft';
import { findRevealingScenes } from '../../features/lesson-editor/drafts/revealingScenes';
import { installFakeSite, openTab, settle } from '../testing/appInFakeBrowser';

installFakeSite({});
initTranslations({}, narrationTexts);

const QUESTION: DraftScene = {
  key: 'question',
  title: 'Count',
  scenario: 'bully/tanenbaum',
  ask: { text: 'How many messages?', answer: { type: 'number', of: 'messages' } },
};

async function finish<T>(work: Promise<T>): Promise<T> {
  await settle();
  return work;
}

/** The editor's modules need a window. */
async function openEditor(draft: LessonDraft) {
  await openTab('');
  await import('../../features/lesson-editor/panel/LessonEditorDock');
  const editor = await import('../../features/lesson-editor/drafts/draftStoreInstance');
  const reviewing = await import('../../features/lesson-editor/drafts/answerReview');
  const { buildPlayableLesson } = await import('../../features/lesson-editor/drafts/buildLesson');
  const getDraft = (): LessonDraft => editor.draftStore.store.getState().draft;
  editor.draftStore.begin(draft);
  return {
    ...editor,
    ...reviewing,
    getId: () => getReleasedId(getDraft()),
    build: () => finish(buildPlayableLesson(getDraft())),
    async makeHomework(...leftOut: readonly string[]): Promise<void> {
      await finish(reviewing.handOutAsHomework());
      const review = reviewing.answerReviewStore.getState();
      if (review !== null) await finish(reviewing.finishReview(review, new Set(leftOut)));
    },
  };
}

it.each([
  ['in place', {}],
  ['as a copy', { seed: 'of the lesson', end: 'The answer is 21.' }],
])('gives each lesson that becomes homework %s its own identity', async (_, more) => {
  const lesson = { title: 'Sheet', scenes: [QUESTION], ...more };
  const editor = await openEditor(lesson);
  await editor.makeHomework('end');
  const first = editor.getId();
  editor.updateDraftTitle('Renamed');
  expect(editor.getId()).toBe(first);
  editor.draftStore.begin(lesson);
  await editor.makeHomework('end');
  expect(editor.getId()).not.toBe(first);
});

it('keeps the identity of homework without a seed that was a lesson in between', async () => {
  const editor = await openEditor({ title: 'Sheet', mode: 'homework', scenes: [QUESTION] });
  editor.handOutAsLesson();
  editor.updateDraftTitle('Renamed');
  await editor.makeHomework();
  expect(editor.getId()).toBe('homework Sheet');
});

it('keeps the identity of homework without a seed that two tabs have edited', async () => {
  const editor = await openEditor({ title: 'Sheet', mode: 'homework', scenes: [QUESTION] });
  const key = `conclave.lesson.${editor.draftStore.store.getState().id}`;
  const { localStorage } = window;
  localStorage.setItem(key, localStorage.getItem(key)!.replace('"seen":{', '"seen":{"other":1,'));
  editor.updateDraftScene('question', { say: 'Edited' });
  expect(editor.draftStore.store.getState().told).toBe('apart');
  expect(editor.getId()).toBe('homework Sheet');
});

it.each<[string, DraftScene[]]>([
  ['a later scene', [QUESTION, { key: 'run', title: 'Run', scenario: QUESTION.scenario }]],
  ['its own task', [{ ...QUESTION, task: { text: 'Crash it.', goal: { when: 'seated' } } }]],
])(
  'hands out a question whose answer %s shows only once the author keeps it',
  async (_, scenes) => {
    const editor = await openEditor({ title: 'Sheet', mode: 'homework', scenes });
    expect(await editor.build()).toMatchObject({
      problems: [{ problem: 'First check the scenes that could show an answer.' }],
    });
    await editor.makeHomework();
    expect(await editor.build()).toMatchObject({ ok: true });
  },
);

it('has nothing to check in the ready-made questions', async () => {
  const topics = await Promise.all((await loadPracticeCatalog()).map(({ load }) => load()));
  const found = await Promise.all(
    topics.map(({ lesson }) => findRevealingScenes(lessonToDraft(lesson))),
  );
  expect(found.flat().map(({ scene }) => scene.title)).toEqual([]);
});
