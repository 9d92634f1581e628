/** Shows a notice when the playhead first passes an event at which the model differs from the real system. */
import type { Session } from '../../../session/types';
import { showNotice } from '../../state/stores/noticeStore';
import type { FrameLoop } from '../../lib/frameLoop';
import type { RunStores } from '../../state/stores/createRunStores';

export function watchModelDeviations(
  frames: FrameLoop,
  session: Session,
  stores: RunStores,
  isShown: () => boolean,
): void {
  const shown = new Set<string>();
  stores.player.subscribe((now, before) => {
    if (now.opened !== before.opened) shown.clear();
  });
  frames.on('after', () => {
    // In a lesson or its branch, the notice could give away an answer.
    const isInLesson =
      stores.lesson.getState().active !== null || stores.branch.getState()?.origin === 'learn';
    if (isInLesson || !isShown()) return;
    for (const { key, text, event, isRoutine } of session.deviations) {
      if (isRoutine || event >= session.playhead.event || shown.has(key)) continue;
      shown.add(key);
      showNotice({ key: 'notice.deviation', values: { text }, tone: 'watch', way: null });
    }
  });
}
