/**
 * The latest grading results. They are kept for the lifetime of the page, so that the user can
 * inspect a run and return.
 */
import { createStore } from 'zustand/vanilla';
import type { LoadedLesson } from '../../../lessons';
import type { GradedAnswer } from '../../../lessons/grading';
import { startGradingAnswers } from '../../../lessons/grading';
import { runInTimeSlices } from '../../lib/timeSlicing';

export interface GradingResult {
  readonly answers: readonly GradedAnswer[];
  readonly skippedLines: readonly string[];
  /** True if the text has more answers than can be graded at once. */
  readonly isCut: boolean;
  /** True if the user stopped the grading early. */
  readonly isStopped: boolean;
}

export interface GradableLesson {
  readonly id: string;
  readonly title: string;
  readonly load: () => Promise<LoadedLesson>;
}

export interface GradingState {
  readonly text: string;
  /** The lesson that the answers belong to, or null if it is not known yet. */
  readonly lesson: GradableLesson | null;
  /** True if the user chose the lesson. Otherwise it is inferred from the answers. */
  readonly isPicked: boolean;
  /**
   * How many answers have been graded, or null if no grading is in progress. `all` is null while
   * the text is still being scanned for links.
   */
  readonly progress: { readonly done: number; readonly all: number | null } | null;
  readonly checked: GradingResult | null;
}

export const gradingStore = createStore<GradingState>(() => ({
  text: '',
  lesson: null,
  isPicked: false,
  progress: null,
  checked: null,
}));

/** Incremented for each grading, so that only the newest one continues. */
let generation = 0;

/** Cancels any grading and clears its results, because the text or lesson has changed. */
function reset(change: Partial<GradingState>): void {
  generation++;
  gradingStore.setState({ ...change, progress: null, checked: null });
}

/**
 * Sets the pasted text to grade. Also clears the lesson to grade against, unless the user chose it
 * explicitly.
 */
export function setPastedAnswersText(text: string): void {
  const { isPicked, lesson } = gradingStore.getState();
  reset({ text, lesson: isPicked ? lesson : null });
}

/**
 * Sets the lesson to grade against. `isPicked` is true if the user chose it, and false if it was
 * inferred from the answers.
 */
export function setLessonToGrade(lesson: GradableLesson | null, isPicked: boolean): void {
  reset({ lesson, isPicked });
}

/** Grades the text in time slices, so that the page stays responsive. */
export async function gradePastedAnswers(lesson: LoadedLesson): Promise<void> {
  const ownGeneration = ++generation;
  const grading = startGradingAnswers(lesson, gradingStore.getState().text);
  gradingStore.setState({ progress: { done: 0, all: null }, checked: null });
  const isDone = await runInTimeSlices(
    () => grading.advance(),
    () => {
      if (ownGeneration !== generation || gradingStore.getState().progress === null) return false;
      gradingStore.setState({ progress: { done: grading.answers.length, all: grading.found } });
      return true;
    },
  );
  if (ownGeneration !== generation) return;
  const { answers, skippedLines, isTruncated } = grading;
  const checked = { answers: [...answers], skippedLines, isCut: isTruncated, isStopped: !isDone };
  gradingStore.setState({ progress: null, checked });
}

/** Stops grading and keeps the results so far. */
export function stopGrading(): void {
  gradingStore.setState({ progress: null });
}
