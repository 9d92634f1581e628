/**
 * The answers that were checked last. They stay while the page stands, so that one can look at a run and come back.
 */
import { createStore } from 'zustand/vanilla';
import type { LoadedLesson } from '../../../lessons';
import type { GradedAnswer } from '../../../lessons/grading';
import { grade } from '../../../lessons/grading';
import { inSlices } from '../../lib/inSlices';

export interface Checked {
  readonly answers: readonly GradedAnswer[];
  readonly skippedLines: readonly string[];
  /** There are more than are checked at a time. */
  readonly isCut: boolean;
  /** Somebody did not want to wait. */
  readonly isStopped: boolean;
}

/** A lesson whose answers can be checked. */
export interface Choice {
  readonly id: string;
  readonly title: string;
  readonly load: () => Promise<LoadedLesson>;
}

export interface AnswersState {
  readonly text: string;
  /** Whose answers these are; null: not known yet. */
  readonly lesson: Choice | null;
  /** Somebody has said so; else it follows from the answers. */
  readonly isPicked: boolean;
  /** How far checking is; `all`: null while links are looked for. Null: nothing is being checked. */
  readonly progress: { readonly done: number; readonly all: number | null } | null;
  readonly checked: Checked | null;
}

export const answersStore = createStore<AnswersState>(() => ({
  text: '',
  lesson: null,
  isPicked: false,
  progress: null,
  checked: null,
}));

/** Raised with every check: only the newest goes on. */
let turn = 0;

/** What was being checked, and what came of it, belongs to another text or lesson now. */
function begin(change: Partial<AnswersState>): void {
  turn++;
  answersStore.setState({ ...change, progress: null, checked: null });
}

/** Takes another text. It may be of another lesson, unless somebody has said which. */
export function takeText(text: string): void {
  const { isPicked, lesson } = answersStore.getState();
  begin({ text, lesson: isPicked ? lesson : null });
}

/** `isPicked`: somebody has said so. */
export function takeLesson(lesson: Choice | null, isPicked: boolean): void {
  begin({ lesson, isPicked });
}

/** Checks the text, a little in each turn. */
export async function check(lesson: LoadedLesson): Promise<void> {
  const mine = ++turn;
  const grading = grade(lesson, answersStore.getState().text);
  answersStore.setState({ progress: { done: 0, all: null }, checked: null });
  const isDone = await inSlices(
    () => grading.goOn(),
    () => {
      if (mine !== turn || answersStore.getState().progress === null) return false;
      answersStore.setState({ progress: { done: grading.answers.length, all: grading.found } });
      return true;
    },
  );
  if (mine !== turn) return;
  const { answers, skippedLines, isCut } = grading;
  const checked = { answers: [...answers], skippedLines, isCut, isStopped: !isDone };
  answersStore.setState({ progress: null, checked });
}

/** Whoever waits no longer gets what is known by now. */
export function stop(): void {
  answersStore.setState({ progress: null });
}
