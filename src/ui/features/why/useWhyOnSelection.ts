/** Asks why a node is in its role when the user selects it. The answer loads on first use. */
import { useEffect } from 'react';
import { useApp } from '../../state/context/appContext';
import { getSeenBy } from '../../state/context/seenBy';
import { notifyLoadFailed } from '../../state/stores/noticeStore';

export function useWhyOnSelection(): void {
  const app = useApp();
  useEffect(
    () =>
      app.stores.selection.subscribe(({ node, picks }, before) => {
        if (node === null || picks === before.picks || app.stores.player.getState().playing) return;
        const { playhead, revision } = app.session;
        const question = { app, node, playhead, revision, seenBy: getSeenBy(app) };
        import('./WhyAnswer').then(({ askWhy }) => askWhy(question), notifyLoadFailed);
      }),
    [app],
  );
}
