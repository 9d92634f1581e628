/** The answers to practice instances, most recent last. An ID is the topic and the instance's key. */
import { createStoredStore } from '../../lib/storedStore';
import type { LessonProgress } from './lessonProgress';
import { addPlaces, combinePlaces, parseLessonProgress } from './lessonProgress';

const MAX_INSTANCES = 30;

export const practiceStore = createStoredStore<readonly LessonProgress[]>({
  key: 'practice',
  lifetime: 'browser',
  initial: [],
  format: { parse: String, stringify: JSON.stringify },
  parse: (text) => parseLessonProgress(text as string),
  merge: (known, changed) => addPlaces(known, changed, MAX_INSTANCES),
  backup: { kind: 'progress', combine: (own, offered) => ({ value: combinePlaces(own, offered) }) },
});
