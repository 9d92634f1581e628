/** Removes the speaker notes from a lesson that students get. */
import { omitSpeakerNotes } from '../scenario/links/omitSpeakerNotes';
import type { Lesson } from './types';

/** An inline scenario can have speaker notes of its own. */
export function omitTeacherNotes({ scenes, ...lesson }: Lesson): Lesson {
  return {
    ...lesson,
    scenes: scenes.map((scene) => ({
      ...omitSpeakerNotes(scene),
      ...(typeof scene.scenario === 'object' && { scenario: omitSpeakerNotes(scene.scenario) }),
      ...(scene.beside && { beside: scene.beside.map(omitSpeakerNotes) }),
    })),
  };
}
