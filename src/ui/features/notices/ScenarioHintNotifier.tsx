/**
 * Shows the scenario's "what to watch" hints as notices when the playhead reaches their key events.
 * Renders nothing.
 */
import { useEffect } from 'react';
import { getKeyEvents } from '../../../narration/key-events/keyEventList';
import { showNotice } from '../../state/stores/noticeStore';
import { useApp, useSessionTick } from '../../state/context/appContext';

export function ScenarioHintNotifier(): null {
  const { session } = useApp();
  useSessionTick();
  const { event } = session.playhead;
  const keyEventCount = getKeyEvents(session).all.filter(({ until }) => until <= event).length;
  const hint = session.scenario.watch?.findLast((one) => one.beat <= keyEventCount)?.say ?? null;
  useEffect(() => {
    if (hint === null) return;
    showNotice({ key: 'notice.watch', values: { watch: hint }, tone: 'watch', way: null });
  }, [hint]);
  return null;
}
