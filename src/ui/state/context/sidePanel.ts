/** Decides whether the open dialog is shown as a panel beside the cluster. */
import { useSyncExternalStore } from 'react';
import { isSmallPage } from '../../lib/pageWidth';
import { isPlainMode } from '../modes/modeTransitions';
import type { DialogId } from '../stores/globalUiStore';
import { pageStore } from '../stores/globalUiStore';
import type { App } from './appContext';
import { useApp, useGuide } from './appContext';

const SIDE_PANELS: ReadonlySet<DialogId | null> = new Set(['scenarios', 'setup', 'whatIf']);

/** Other layouts have no place for the panel, and show a modal dialog. */
export function isSidePanelOpen({ mode, guide }: App): boolean {
  const { dialog, index, loadError } = pageStore.getState();
  const { isProjected, hasPanel } = guide.getState();
  if (!SIDE_PANELS.has(dialog) || index !== null || loadError !== null || isProjected) return false;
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
