/**
 * The IDs of the suggestions that were followed or dismissed, in order. Not persisted, because the
 * next visitor may be a different user.
 */
import { createStore } from 'zustand/vanilla';

export interface SuggestionState {
  readonly done: readonly string[];
}

export const suggestionStore = createStore<SuggestionState>(() => ({ done: [] }));

/** Prevents a suggestion from being shown again. */
export function markSuggestionDone(id: string): void {
  suggestionStore.setState(({ done }) => (done.includes(id) ? { done } : { done: [...done, id] }));
}
