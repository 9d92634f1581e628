/**
 * Computes how far a message has traveled, using only events up to the requested time. A message
 * moves at constant speed, stops at a partition that opens ahead of it, and continues if the
 * partition heals in time.
 */
import type { LinkName, NodeId, Micros } from '../engine/protocol';
import { chronicleOf } from '../narration/chronicle';
import type { Change } from '../narration/chronicle';
import type { RunView } from '../session/types';

/** The set of directed links that are cut from a given time on. */
export type LinkChange = Change<ReadonlySet<LinkName>>;

/** Returns every change to the set of cut links within the first `events` events, in order. */
export function linkChanges(run: RunView, events: number): readonly LinkChange[] {
  return chronicleOf(run).cuts.changes(events);
}

/** A message's send and arrival times, and the point on its path where a cut would stop it. */
export interface Way {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sentUs: Micros;
  readonly arrivesUs: Micros;
  /** Fraction of the path at which a cut stops the message. */
  readonly tearAt: number;
}

/**
 * The fraction of its path that a message has traveled (0 to 1), and whether a cut is blocking it.
 */
export interface Progress {
  readonly share: number;
  readonly held: boolean;
}

/** Returns a message's progress at time `us`. `changes` must be in chronological order. */
export function progressAt(way: Way, us: Micros, changes: readonly LinkChange[]): Progress {
  const whole = way.arrivesUs - way.sentUs;
  if (whole <= 0) return { share: 1, held: false };
  const link = `${way.from}>${way.to}`;
  let cut = false;
  let time = way.sentUs;
  let share = 0;
  const move = (until: Micros): void => {
    const span = until - time;
    if (span <= 0) return;
    if (cut && share <= way.tearAt) {
      share = Math.min(way.tearAt, share + span / whole);
    } else {
      const left = way.arrivesUs - time;
      share = left <= 0 ? 1 : share + ((1 - share) * span) / left;
    }
    time = until;
  };
  for (const change of changes) {
    if (change.us > us) break;
    move(Math.min(change.us, us));
    cut = change.value.has(link);
  }
  move(us);
  return { share: Math.max(0, Math.min(1, share)), held: cut && share === way.tearAt };
}
