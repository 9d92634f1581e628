/**
 * Marks recently dropped messages where they ended: at a partition, at the receiver's rim, or
 * mid-link for a random loss. The trace is read backward from the playhead, so a drop is never
 * shown early.
 */
import type { Fate, NodeId, Micros } from '../engine/protocol';
import type { RunView } from '../session/types';
import { pathAt } from './flightPaths';
import type { FlightPaths } from './flightPaths';
import { linkChanges, progressAt } from './flightProgress';
import type { LinkChange } from './flightProgress';
import type { BreakKind, BreakMark } from './types';

/** A drop mark stays visible for this multiple of the mean network delay. */
const SEEN_SHARE = 1.2;
/** Limits the backward scan, so that a message storm cannot slow down a frame. */
const LOOK_BACK_MAX = 2000;
const BREAKS_MAX = 120;

function kindOf(fate: Fate, atTear: boolean): BreakKind | null {
  switch (fate) {
    case 'lost':
    case 'byHand':
      return 'loss';
    case 'cut':
      return atTear ? 'tear' : 'rim';
    case 'crashed':
      return 'rim';
    case 'blocked':
      return 'blocked';
    default:
      return null;
  }
}

interface Ended {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sentUs: Micros;
  readonly dueUs: Micros;
  readonly endedUs: Micros;
  readonly fate: Fate;
}

/** Returns how far a message had traveled when it was dropped, as a fraction of its path. */
function shareAtEnd(end: Ended, tearAt: number, changes: readonly LinkChange[]): number {
  switch (end.fate) {
    case 'lost':
    case 'byHand':
      return Math.min(1, (end.endedUs - end.sentUs) / Math.max(1, end.dueUs - end.sentUs));
    case 'cut': {
      const way = { ...end, arrivesUs: Math.max(end.dueUs, end.endedUs), tearAt };
      return progressAt(way, end.endedUs, changes).share;
    }
    default:
      return 1;
  }
}

/** Returns how long a drop mark stays visible, in simulated time. */
export function seenUs(run: RunView): Micros {
  return Math.max(1, Math.round(run.delayUs.mean * SEEN_SHARE));
}

/** Returns the drop marks that are still visible at the playhead. */
export function breakMarks(run: RunView, paths: FlightPaths): readonly BreakMark[] {
  const { us, event } = run.playhead;
  const wholeUs = seenUs(run);
  const changes = linkChanges(run, event);
  const marks: BreakMark[] = [];
  const last = Math.max(0, event - LOOK_BACK_MAX);
  for (let number = event - 1; number >= last && marks.length < BREAKS_MAX; number--) {
    if (us - run.trace.timeUs(number) >= wholeUs) break;
    if (run.trace.kind(number) !== 'drop') continue;
    const index = run.trace.messageOf(number);
    if (index < 0) continue;
    const end = run.trace.sent(index);
    const path = paths.of(end.from, end.to);
    const share = shareAtEnd(end, path.tearAt, changes);
    const kind = kindOf(end.fate, share < 1);
    if (kind === null) continue;
    marks.push({
      sent: index,
      kind,
      ...pathAt(path, share),
      angle: path.angle,
      age: (us - end.endedUs) / wholeUs,
    });
  }
  return marks;
}
