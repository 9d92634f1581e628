/** The state of presentation mode, which loads lazily and lasts from page to page. */
import { createStore } from 'zustand/vanilla';
import { createStoredText } from '../../lib/storedStore';
import type { StoredGuideLayer } from './guideTypes';

interface PresentationState {
  /** Null outside presentation mode. */
  readonly guide: StoredGuideLayer | null;
  /** True while the presenter has blanked the screen. */
  readonly dark: boolean;
  /** A factor on the speed of steps and of playback. */
  readonly speed: number;
}

export const presentationStore = createStore<PresentationState>(() => ({
  guide: null,
  dark: false,
  speed: 1,
}));

/** What this tab was presenting when the page unloaded. */
export const interruptedPresentationStore = createStoredText('presenting', 'tab');

export const isPresenting = (): boolean => presentationStore.getState().guide !== null;

export const stopPresenting = (): void => presentationStore.setState({ guide: null, dark: false });
