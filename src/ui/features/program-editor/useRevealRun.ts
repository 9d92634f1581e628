/** Makes a shortcut or Search visible on the Code page, where the cluster may be behind a tab or have no program yet. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';
import { closeActionMenu } from '../../state/stores/actionMenuStore';
import { showNotice } from '../../state/stores/noticeStore';
import { selectPointerTool } from '../../state/stores/pointerToolStore';
import { showPane, showRunTab } from './codeLayoutStore';

export function useRevealRun(): void {
  const { session, stores } = useApp();
  const { view, time, acts, tool } = stores;
  const panel = useStore(view, (state) => state.panel);
  const timeline = useStore(view, (state) => state.timeline);
  const sheet = useStore(time, (state) => state.sheet);
  const subject = useStore(acts, (state) => state.subject);
  const isDrawing = useStore(tool, (state) => state.tool === 'knife');
  useEffect(() => {
    const needsCluster = panel !== null || sheet !== null || subject !== null || isDrawing;
    if (session.scenario.program !== undefined) {
      if (needsCluster) showRunTab('run');
      else if (timeline) showPane('code');
    } else if (needsCluster || timeline) {
      view.setState({ panel: null, timeline: false });
      time.setState({ sheet: null });
      closeActionMenu(acts);
      selectPointerTool(tool, 'hand');
      showNotice({ key: 'editor.runFirst', values: {}, tone: 'info', way: null });
    }
  }, [session, view, time, acts, tool, panel, timeline, sheet, subject, isDrawing]);
}
