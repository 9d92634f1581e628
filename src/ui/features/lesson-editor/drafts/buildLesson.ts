/** Turns a draft into a lesson that can be played, saved and shared. */
import i18next from 'i18next';
import type { Lesson, LoadedLesson } from '../../../../lessons';
import { readLesson, getAvailablePlaceholderNames } from '../../../../lessons';
import type { Result } from '../../../../scenario/types';
import { failWithProblem } from '../../../../scenario/validation/validationProblems';
import { createLessonSceneSession } from './simulateScenePreview';
import { keepHandedOut } from './handedOutVersions';
import type { LessonDraft } from './lessonDraft';
import { draftToLesson } from './lessonDraft';
import { freezeTitles } from './questionNumbers';
import { findRevealingScenes, hasUncheckedScenes } from './revealingScenes';
import { addStoredVariants, recordAndStoreVariants, waitForVariants } from './storedVariants';

export const getDefaultLessonTitle = ({ mode }: Pick<LessonDraft, 'mode'>): string =>
  i18next.t(mode === 'homework' ? 'writing.untitledHomework' : 'writing.noTitle');

/** Has the variants that were recorded so far. A preview finds the same instances without the others. */
export async function buildPreviewDocument(draft: LessonDraft): Promise<Lesson> {
  const slots = new Map<string, readonly string[]>();
  for (const { key, scenario, textOnly } of draft.scenes) {
    if (textOnly) continue;
    const run = await createLessonSceneSession(scenario);
    if (run.ok) slots.set(key, getAvailablePlaceholderNames(run.value));
  }
  const lesson = draftToLesson(draft, slots, {
    lesson: getDefaultLessonTitle(draft),
    scene: (number) => i18next.t('writing.sceneNumber', { number, context: draft.mode ?? '' }),
  });
  return addStoredVariants(lesson);
}

export async function buildPreviewLesson(draft: LessonDraft): Promise<Result<LoadedLesson>> {
  return readLesson(await buildPreviewDocument(draft), 'link');
}

/** Sheets and question banks do not contain the record, so they need not wait for it. A later answer key needs it. */
export async function buildExamLesson(draft: LessonDraft): Promise<Result<LoadedLesson>> {
  freezeTitles(draft);
  const built = await buildPreviewLesson(draft);
  if (built.ok) void recordAndStoreVariants(built.value.lesson);
  return built;
}

/** Builds the document to hand out. A draft with problems, which the editor lists, can still be saved. */
export async function buildLessonDocument(draft: LessonDraft): Promise<Lesson> {
  freezeTitles(draft);
  const lesson = await buildPreviewDocument(draft);
  const recorded = await waitForVariants(lesson);
  if (!recorded.ok) return lesson;
  keepHandedOut(recorded.value);
  return recorded.value;
}

/** Builds the document to hand out, validates it and loads its scenarios. */
export async function buildPlayableLesson(draft: LessonDraft): Promise<Result<LoadedLesson>> {
  if (draft.mode === 'homework' && hasUncheckedScenes(await findRevealingScenes(draft)))
    return failWithProblem(
      '',
      i18next.t('writing.reveal.unchecked'),
      i18next.t('writing.reveal.uncheckedHint'),
    );
  freezeTitles(draft);
  const recorded = await waitForVariants(await buildPreviewDocument(draft));
  if (!recorded.ok) return recorded;
  keepHandedOut(recorded.value);
  return readLesson(recorded.value, 'link');
}
