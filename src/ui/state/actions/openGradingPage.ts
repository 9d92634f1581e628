/** Opens the grading page, which loads on first use and then takes the request. */
import { createStore } from 'zustand/vanilla';
import type { LoadedLesson } from '../../../lessons';
import type { App } from '../context/appContext';

export interface GradingRequest {
  /** Defaults to the lesson that was open. */
  readonly lesson?: LoadedLesson | undefined;
  /** A homework submission to add, as its link or its file's text. */
  readonly submission?: string;
}

export const gradingRequestStore = createStore<GradingRequest | null>(() => null);

export function openGradingPage({ guide, modes }: App, request: GradingRequest = {}): void {
  const lesson = request.lesson ?? guide.getState().findGradableLesson?.();
  gradingRequestStore.setState({ ...request, lesson }, true);
  void modes.navigate({ kind: 'index', view: 'grade' });
}
