/** Says what the document wants watched, at the beat for which it says so. Draws nothing itself. */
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
