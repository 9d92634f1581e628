/** Makes a draft from a lesson that is not the author's own, such as a ready lecture. */
import type { Lesson } from '../../../../lessons';
import { renameDraft } from './draftEdits';
import type { LessonDraft } from './lessonDraft';
import { lessonToDraft, makeUniqueTitle } from './lessonDraft';

/** A lecture joins several lessons, so its titles can repeat. Students get the same variants as before. */
export function copyLesson(lesson: Lesson, title: string): LessonDraft {
  const draft = renameDraft(title, lesson.title)(lessonToDraft(lesson));
  const titles: string[] = [];
  for (const scene of draft.scenes) titles.push(makeUniqueTitle(scene.title, titles));
  return { ...draft, scenes: draft.scenes.map((scene, at) => ({ ...scene, title: titles[at]! })) };
}
