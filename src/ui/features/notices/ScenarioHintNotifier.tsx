/**
 * Shows the scenario's "what to watch" hints as notices when the playhead reaches their key events.
 * Renders nothing.
 */
import { useEffect } from 'react';
import { getKeyEvents } from '../../../narration/key-events/keyEventList';
import { showNotice } from '../../state/stores/noticeStore';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { useSeenBy } from '../../state/context/seenBy';

export const showHint = (watch: string): void =>
  showNotice({ key: 'notice.watch', values: { watch }, tone: 'watch', way: null });

export function ScenarioHintNotifier(): null {
  const { session } = useApp();
  useSessionTick();
  const { event } = session.playhead;
  const keyEventCount = getKeyEvents(session).all.filter(({ until }) => until <= event).length;
  const hint = session.scenario.watch?.findLast((one) => one.beat <= keyEventCount)?.say ?? null;
  // A hint tells what one node cannot see.
  const isHidden = useSeenBy() !== undefined;
  useEffect(() => {
    if (hint !== null && !isHidden) showHint(hint);
  }, [hint, isHidden]);
  return null;
}
