/** Detects whether playback has reached the end of a run. */
import type { Session } from '../../../session/types';

/** True if the run has ended and the playhead is at its end. */
export function isAtRunEnd({ ended, playhead, frontier }: Session): boolean {
  return ended !== null && playhead.us >= ended.us && playhead.event >= frontier.event;
}
