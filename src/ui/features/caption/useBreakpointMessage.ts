/** The caption's message about the breakpoint at which the run paused. */
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';

/**
 * Returns the message about the breakpoint that paused playback. Empty during playback, or once the
 * playhead has left the breakpoint.
 */
export function useBreakpointMessage(): string {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const stopped = useStore(stores.time, (state) => state.stopped);
  const playing = useStore(stores.player, (state) => state.playing);
  if (stopped === null || playing) return '';
  const { key, values, event, revision } = stopped;
  const isAtBreakpoint = session.playhead.event === event && session.revision === revision;
  return isAtBreakpoint ? t('time.stopped', { what: t(key, values) }) : '';
}
