/** The student's answers to the open exercise. They are not scored, and last until another run opens. */
import { createStore } from 'zustand/vanilla';
import type { App } from '../../../state/context/appContext';
import type { SceneResponses } from '../../../state/stores/lessonProgress';

export interface Attempt {
  /** Identifies the run that the answers are about. */
  readonly key: string;
  /** The index of the open question. */
  readonly at: number;
  readonly responses: SceneResponses;
  /** The wrong first answers, which got a hint and a second try. */
  readonly misses: SceneResponses;
}

export const attemptStore = createStore<Attempt | null>(() => null);

export const clearAttempt = (): void => attemptStore.setState(null, true);

function clearWithMode(mode: App['mode']): void {
  // A visit to another page only hides the exercise.
  mode.onLeave(({ type }) => (type === 'hide' ? clearWithMode(mode) : clearAttempt()));
}

export function saveAttempt({ mode }: App, attempt: Attempt): void {
  if (attemptStore.getState() === null) clearWithMode(mode);
  attemptStore.setState(attempt, true);
}
