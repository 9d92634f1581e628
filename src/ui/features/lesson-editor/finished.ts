/** Turns a draft into a lesson that can be played, saved and shared. */
import i18next from 'i18next';
import type { Lesson, LoadedLesson } from '../../../lessons';
import { readLesson, slotNames } from '../../../lessons';
import type { Result } from '../../../scenario/types';
import { runOf } from './ahead';
import type { Draft } from './draft';
import { lessonOf } from './draft';

export async function documentOf(draft: Draft): Promise<Lesson> {
  const slots = new Map<string, readonly string[]>();
  for (const { key, scenario } of draft.scenes) {
    const run = await runOf(scenario);
    if (run.ok) slots.set(key, slotNames(run.value));
  }
  return lessonOf(draft, slots, {
    lesson: i18next.t('writing.noTitle'),
    scene: (number) => i18next.t('writing.sceneNumber', { number }),
  });
}

/** Builds the lesson document, validates it and loads its scenarios. */
export async function finished(draft: Draft): Promise<Result<LoadedLesson>> {
  return readLesson(await documentOf(draft), 'link');
}

export function withoutNotes({ scenes, ...lesson }: Lesson): Lesson {
  return { ...lesson, scenes: scenes.map(({ notes: _, ...scene }) => scene) };
}
