/** State of the audience's screen that is independent of the run or lesson shown. */
import { createStore } from 'zustand/vanilla';

export interface PresentationState {
  /** True while the presenter has blanked the screen. */
  readonly dark: boolean;
}

export const presentationStore = createStore<PresentationState>(() => ({ dark: false }));
