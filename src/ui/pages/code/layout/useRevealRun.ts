/** Makes a shortcut or Search visible on the Code page, where the cluster may be behind a tab. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useApp } from '../../../state/context/appContext';
import { showRunTab } from '../actions/codeLayoutStore';

export function useRevealRun(): void {
  const { session, stores } = useApp();
  const { view, time, acts, selection } = stores;
  const panel = useStore(view, (state) => state.panel);
  const sheet = useStore(time, (state) => state.sheet);
  const subject = useStore(acts, (state) => state.subject);
  const hasGroup = useStore(selection, (state) => state.partitionGroup.length > 0);
  useEffect(() => {
    const needsCluster = panel !== null || sheet !== null || subject !== null || hasGroup;
    if (needsCluster && session.scenario.program !== undefined) showRunTab('run');
  }, [session, panel, sheet, subject, hasGroup]);
}
