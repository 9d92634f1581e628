/** Makes a draft from a lesson that is not the author's own, such as a ready lecture. */
import type { Lesson } from '../../../../lessons';
import { MAX_LABEL_CODE_POINTS } from '../../../../scenario/limits';
import { renameDraft } from './draftEdits';
import type { LessonDraft } from './lessonDraft';
import { lessonToDraft, makeUniqueTitle, sanitizeSingleLineText } from './lessonDraft';

/**
 * A lecture joins several lessons, so a title can repeat. It then gets the name of its section.
 * Students get the same variants as before.
 */
export function copyLesson(lesson: Lesson, title: string): LessonDraft {
  const draft = renameDraft(title, lesson.title)(lessonToDraft(lesson));
  const titles: string[] = [];
  let section = '';
  for (const { title: own, part } of draft.scenes) {
    section = part?.split(/:| \(/)[0] ?? section;
    const wanted = titles.includes(own) && section !== '' ? `${own} (${section})` : own;
    titles.push(makeUniqueTitle(sanitizeSingleLineText(wanted, MAX_LABEL_CODE_POINTS), titles));
  }
  return { ...draft, scenes: draft.scenes.map((scene, at) => ({ ...scene, title: titles[at]! })) };
}
