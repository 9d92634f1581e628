/** Opens the grading page, which loads on first use and then takes the request. */
import { createStore } from 'zustand/vanilla';
import type { LoadedLesson } from '../../../lessons';
import type { App } from '../context/appContext';
import type { ActiveLesson } from '../stores/lessonStore';

export interface GradingRequest {
  /** Defaults to the lesson that was open. */
  readonly lesson?: LoadedLesson;
  readonly wasOpen?: ActiveLesson | null;
  /** A homework submission to add, as its link or its file's text. */
  readonly submission?: string;
}

export const gradingRequestStore = createStore<GradingRequest | null>(() => null);

export function openGradingPage({ stores, modes }: App, request: GradingRequest = {}): void {
  gradingRequestStore.setState({ wasOpen: stores.lesson.getState().active, ...request }, true);
  void modes.navigate({ kind: 'index', view: 'grade' });
}
