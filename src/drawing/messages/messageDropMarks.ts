/**
 * Builds the icons that show where messages were recently dropped: at a partition, at the receiver,
 * or midway for a random loss. Only events before the playhead are read, so a drop is never shown
 * early.
 */
import type { MessageDeliveryStatus, NodeId, Micros } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { getPointOnPath } from './messagePaths';
import type { MessagePathCache } from './messagePaths';
import { getCutLinksChanges, computeMessageProgress } from './messageProgress';
import type { CutLinksChange } from './messageProgress';
import type { MessageDropKind, MessageDropMark } from '../types';

/** The icon for a dropped message stays visible for this multiple of the mean network delay. */
const VISIBLE_DELAY_FACTOR = 1.2;
/**
 * Maximum number of past events searched for dropped messages, so that heavy traffic cannot slow
 * down a frame.
 */
const MAX_EVENTS_SCANNED = 2000;
const MAX_DROP_MARKS = 120;

function getDropKind(fate: MessageDeliveryStatus, isAtPartition: boolean): MessageDropKind | null {
  switch (fate) {
    case 'lost':
    case 'byHand':
      return 'loss';
    case 'cut':
      return isAtPartition ? 'partition' : 'rim';
    case 'crashed':
      return 'rim';
    case 'blocked':
      return 'blocked';
    default:
      return null;
  }
}

interface DroppedMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sentUs: Micros;
  readonly dueUs: Micros;
  readonly endedUs: Micros;
  readonly fate: MessageDeliveryStatus;
}

/** Returns how far a message had traveled when it was dropped, as a fraction of its path. */
function getProgressAtDrop(
  end: DroppedMessage,
  partitionLineAt: number,
  changes: readonly CutLinksChange[],
): number {
  switch (end.fate) {
    case 'lost':
    case 'byHand':
      return Math.min(1, (end.endedUs - end.sentUs) / Math.max(1, end.dueUs - end.sentUs));
    case 'cut': {
      const transit = { ...end, arrivesUs: Math.max(end.dueUs, end.endedUs), partitionLineAt };
      return computeMessageProgress(transit, end.endedUs, changes).share;
    }
    default:
      return 1;
  }
}

/** Returns how long the icon for a dropped message stays visible, in simulated time. */
export function getDropMarkDurationUs(run: RunView): Micros {
  return Math.max(1, Math.round(run.delayUs.mean * VISIBLE_DELAY_FACTOR));
}

/** Returns the icons for recently dropped messages that are still visible at the playhead. */
export function buildMessageDropMarks(
  run: RunView,
  paths: MessagePathCache,
): readonly MessageDropMark[] {
  const { us, event } = run.playhead;
  const durationUs = getDropMarkDurationUs(run);
  const changes = getCutLinksChanges(run, event);
  const marks: MessageDropMark[] = [];
  const last = Math.max(0, event - MAX_EVENTS_SCANNED);
  for (let number = event - 1; number >= last && marks.length < MAX_DROP_MARKS; number--) {
    if (us - run.trace.timeUs(number) >= durationUs) break;
    if (run.trace.kind(number) !== 'drop') continue;
    const index = run.trace.messageOf(number);
    if (index < 0) continue;
    const end = run.trace.sent(index);
    const path = paths.get(end.from, end.to);
    const share = getProgressAtDrop(end, path.partitionLineAt, changes);
    const kind = getDropKind(end.fate, share < 1);
    if (kind === null) continue;
    marks.push({
      sent: index,
      kind,
      leaves: path.rim,
      ...getPointOnPath(path, share),
      angle: path.angle,
      age: (us - end.endedUs) / durationUs,
    });
  }
  return marks;
}
