/** Turns a draft into a lesson that can be played, saved and shared. */
import i18next from 'i18next';
import type { Lesson, LoadedLesson } from '../../../lessons';
import { readLesson, getAvailablePlaceholderNames } from '../../../lessons';
import type { Result } from '../../../scenario/types';
import { createLessonSceneSession } from './simulateScenePreview';
import type { LessonDraft } from './lessonDraft';
import { draftToLesson } from './lessonDraft';

export const getDefaultLessonTitle = ({ mode }: Pick<LessonDraft, 'mode'>): string =>
  i18next.t(mode === 'homework' ? 'writing.untitledHomework' : 'writing.noTitle');

export async function buildLessonDocument(draft: LessonDraft): Promise<Lesson> {
  const slots = new Map<string, readonly string[]>();
  for (const { key, scenario, textOnly } of draft.scenes) {
    if (textOnly) continue;
    const run = await createLessonSceneSession(scenario);
    if (run.ok) slots.set(key, getAvailablePlaceholderNames(run.value));
  }
  return draftToLesson(draft, slots, {
    lesson: getDefaultLessonTitle(draft),
    scene: (number) => i18next.t('writing.sceneNumber', { number, context: draft.mode ?? '' }),
  });
}

/** Builds the lesson document, validates it and loads its scenarios. */
export async function buildPlayableLesson(draft: LessonDraft): Promise<Result<LoadedLesson>> {
  return readLesson(await buildLessonDocument(draft), 'link');
}
