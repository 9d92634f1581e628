/** Holds the guide of Quiz me, which loads lazily. Setting null closes the quiz. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { StoredGuideLayer } from './guideTypes';

export const quizStore = createStore<{ readonly guide: StoredGuideLayer } | null>(() => null);

export const closeQuiz = (): void => quizStore.setState(null, true);

export const useIsQuizOpen = (): boolean => useStore(quizStore, (quiz) => quiz !== null);
