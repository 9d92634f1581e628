/**
 * Shows the scenario's "what to watch" hints as notices when the playhead reaches their key events.
 * Renders nothing.
 */
import { useEffect } from 'react';
import { beatsOf } from '../../../narration/beats';
import { notify } from '../../state/stores/noticeStore';
import { useApp, useTick } from '../../state/context/app';

export function Watching(): null {
  const { session } = useApp();
  useTick();
  const { event } = session.playhead;
  const beat = beatsOf(session).all.filter(({ until }) => until <= event).length;
  const say = session.scenario.watch?.findLast((one) => one.beat <= beat)?.say ?? null;
  useEffect(() => {
    if (say === null) return;
    notify({ key: 'notice.watch', values: { watch: say }, tone: 'watch', way: null });
  }, [say]);
  return null;
}
