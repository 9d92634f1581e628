/** Loads the glossary's links for the caption once the page is idle or paused. A term looks like plain text until it is pointed at. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { notifyLoadFailed } from '../../state/stores/noticeStore';
import type * as CaptionGlossary from './captionGlossary';

const loadedStore = createStore<typeof CaptionGlossary | null>(() => null);

export async function loadCaptionGlossary(): Promise<void> {
  loadedStore.setState(await import('./captionGlossary'), true);
}

export function useCaptionGlossary(isNeeded: boolean): typeof CaptionGlossary | null {
  useEffect(() => {
    if (isNeeded) loadCaptionGlossary().catch(notifyLoadFailed);
  }, [isNeeded]);
  return useStore(loadedStore);
}
