/** What the rest of the page needs to know of Quiz me, which loads lazily. Setting null closes the quiz. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';

interface OpenQuiz {
  /** Replaces the caption, which could give the answer away. Null where the ordinary one applies. */
  readonly caption: string | null;
  /** The message that the open question is about. */
  readonly message: number | null;
  readonly advance: () => void;
  readonly goBack: () => void;
}

export const quizStore = createStore<OpenQuiz | null>(() => null);

export const closeQuiz = (): void => quizStore.setState(null, true);

export const useIsQuizOpen = (): boolean => useStore(quizStore, (quiz) => quiz !== null);
