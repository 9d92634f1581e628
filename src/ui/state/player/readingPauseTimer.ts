/** Counts down the time for which playback waits while a caption is read. */
import type { Session } from '../../../session/types';
import type { PlayerState, PlayerStore } from '../stores/playerStore';

/**
 * Returns a function to call on every frame, which returns true while playback must wait. Pausing,
 * changing the speed or acting on the run ends the wait.
 */
export function createReadingPauseTimer(
  session: Session,
  player: PlayerStore,
): (elapsedMs: number) => boolean {
  let current: PlayerState['readingPause'] = null;
  let remainingMs = 0;
  let startedWith = '';
  return (elapsedMs) => {
    const { readingPause, playing, pace } = player.getState();
    if (readingPause === null) return false;
    const conditions = `${pace} ${session.revision} ${session.playhead.event}`;
    if (readingPause !== current) {
      current = readingPause;
      remainingMs = readingPause.ms;
      startedWith = conditions;
    }
    remainingMs -= elapsedMs;
    if (playing && remainingMs > 0 && conditions === startedWith) return true;
    player.setState({ readingPause: null });
    return false;
  };
}
