/** Removes the speaker notes from a lesson that students get. */
import type { Lesson } from './types';

export function omitTeacherNotes({ scenes, ...lesson }: Lesson): Lesson {
  return { ...lesson, scenes: scenes.map(({ notes: _, ...scene }) => scene) };
}
