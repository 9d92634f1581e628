/**
 * The IDs of the suggestions that were followed or dismissed, in order. Not persisted, because the
 * next visitor may be a different user.
 */
import { createStore } from 'zustand/vanilla';

export interface GuideState {
  readonly done: readonly string[];
}

export const guideStore = createStore<GuideState>(() => ({ done: [] }));

/** Prevents a suggestion from being shown again. */
export function finishInvitation(id: string): void {
  guideStore.setState(({ done }) => (done.includes(id) ? { done } : { done: [...done, id] }));
}
