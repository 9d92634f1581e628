/** Removes the speaker notes from a lesson that students get. */
import type { Lesson } from './types';

const omitNotes = <T extends { readonly notes?: string }>({
  notes: _,
  ...rest
}: T): Omit<T, 'notes'> => rest;

/** An inline scenario can have speaker notes of its own. */
export function omitTeacherNotes({ scenes, ...lesson }: Lesson): Lesson {
  return {
    ...lesson,
    scenes: scenes.map((scene) => ({
      ...omitNotes(scene),
      ...(typeof scene.scenario === 'object' && { scenario: omitNotes(scene.scenario) }),
      ...(scene.beside && { beside: scene.beside.map(omitNotes) }),
    })),
  };
}
