/** Decides whether the open dialog is shown as a panel beside the cluster. */
import { useSyncExternalStore } from 'react';
import { isSmallPage } from '../../lib/pageWidth';
import { getModeComparison, isPlainMode } from '../modes/modeTransitions';
import { pageStore } from '../stores/globalUiStore';
import type { App } from './appContext';
import { useApp, useGuide } from './appContext';

/** Other layouts have no place for the panel, and show a modal dialog. */
export function isSidePanelOpen({ mode, guide, stores }: App): boolean {
  const { dialog, index, loadError } = pageStore.getState();
  const { isProjected, hasPanel } = guide.getState();
  if (index !== null || loadError !== null) return false;
  // What if? must leave the cluster in view, on every page that has a slot for it.
  if (dialog === 'whatIf') {
    const now = mode.getState();
    const isStory = now.kind === 'counterexample' && stores.view.getState().panel === 'violation';
    return !isStory && getModeComparison(now) === null && (now.kind !== 'program' || isProjected);
  }
  if ((dialog !== 'scenarios' && dialog !== 'setup') || isProjected) return false;
  return isPlainMode(mode.getState()) && !hasPanel && !isSmallPage();
}

function subscribe(onChange: () => void): () => void {
  const unsubscribe = pageStore.subscribe(onChange);
  window.addEventListener('resize', onChange);
  return () => {
    unsubscribe();
    window.removeEventListener('resize', onChange);
  };
}

export function useIsSidePanelOpen(): boolean {
  const app = useApp();
  useGuide(({ isProjected }) => isProjected);
  return useSyncExternalStore(subscribe, () => isSidePanelOpen(app));
}
