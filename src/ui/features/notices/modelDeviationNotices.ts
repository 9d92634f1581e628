/** Shows a notice when the playhead first passes an event at which the model differs from the real system. */
import { showNotice } from '../../state/stores/noticeStore';
import type { App } from '../../state/context/appContext';
import { getPageApp, getShownApp } from '../../state/context/currentMode';

export function watchModelDeviations(app: App): void {
  const { frames, session, stores } = app;
  const shown = new Set<string>();
  stores.player.subscribe((now, before) => {
    if (now.opened !== before.opened) shown.clear();
  });
  frames.on('after', () => {
    if (getShownApp(app) !== app) return;
    for (const { key, text, event, isRoutine } of session.deviations) {
      if (isRoutine || event >= session.playhead.event || shown.has(key)) continue;
      // A branch has the secrets of the run that it covers.
      if (getPageApp(app).guide.getState().hidesDeviations(app)) return;
      shown.add(key);
      showNotice({ key: 'notice.deviation', values: { text }, tone: 'watch', way: null });
    }
  });
}
