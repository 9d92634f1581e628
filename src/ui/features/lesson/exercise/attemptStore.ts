/** The student's answers to the open exercise. They are not scored, and last until another run opens or the tab closes. */
import { createStore } from 'zustand/vanilla';
import {
  readSessionStorage,
  removeSessionStorage,
  writeSessionStorage,
} from '../../../lib/browserStorage';
import type { App } from '../../../state/context/appContext';
import type { SceneResponses } from '../../../state/stores/lessonProgress';
import { isCount, isSceneResponses } from '../../../state/stores/lessonProgress';

export interface Attempt {
  /** Identifies the run that the answers are about. */
  readonly key: string;
  /** The index of the open question. */
  readonly at: number;
  readonly responses: SceneResponses;
  /** The wrong first answers, which got a hint and a second try. */
  readonly misses: SceneResponses;
}

/** Returns null if nothing is stored, or if it is damaged. */
export function readStoredAttempt(): Attempt | null {
  try {
    const stored = JSON.parse(readSessionStorage('exerciseAttempt') ?? '{}') as Partial<Attempt>;
    const { key, at, responses, misses } = stored;
    const isValid =
      typeof key === 'string' &&
      isCount(at) &&
      isSceneResponses(responses) &&
      isSceneResponses(misses);
    return isValid ? { key, at, responses, misses } : null;
  } catch {
    return null;
  }
}

export const attemptStore = createStore<Attempt | null>(readStoredAttempt);

export function clearAttempt(): void {
  attemptStore.setState(null, true);
  removeSessionStorage('exerciseAttempt');
}

export function saveAttempt(attempt: Attempt): void {
  attemptStore.setState(attempt, true);
  writeSessionStorage('exerciseAttempt', JSON.stringify(attempt));
}

const watchedModes = new WeakSet<App['mode']>();

/** Clears the answers when the open exercise is left, including those from before a reload. */
export function clearAttemptWithMode(mode: App['mode']): void {
  if (watchedModes.has(mode)) return;
  watchedModes.add(mode);
  mode.onLeave(({ type }) => {
    watchedModes.delete(mode);
    // A visit to another page only hides the exercise.
    if (type === 'hide') clearAttemptWithMode(mode);
    else clearAttempt();
  });
}
