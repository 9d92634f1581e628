/**
 * Computes how far a message has traveled, using only events up to the requested time. A message
 * moves at constant speed, stops at a partition that opens ahead of it, and continues if the
 * partition heals in time.
 */
import type { LinkName, NodeId, Micros } from '../../engine/protocol';
import { getRunHistory } from '../../narration/runHistoryIndex';
import type { TimedValue } from '../../narration/runHistoryIndex';
import type { RunView } from '../../session/types';

/** The set of directed links that are cut from a given time on. */
export type CutLinksChange = TimedValue<ReadonlySet<LinkName>>;

/**
 * Returns the history of which network links were cut, covering the first `events` events of the
 * run.
 */
export function getCutLinksChanges(run: RunView, events: number): readonly CutLinksChange[] {
  return getRunHistory(run).cuts.changes(events);
}

/** A message's send and arrival times, and the point on its path where a cut would stop it. */
export interface MessageTransit {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sentUs: Micros;
  readonly arrivesUs: Micros;
  /** Where the message stops if its link is cut, as a fraction of the path's length. */
  readonly partitionLineAt: number;
}

/**
 * The fraction of its path that a message has traveled (0 to 1), and whether a cut is blocking it.
 */
export interface MessageProgress {
  readonly share: number;
  readonly held: boolean;
}

/** Returns a message's progress at time `us`. `changes` must be in chronological order. */
export function computeMessageProgress(
  transit: MessageTransit,
  us: Micros,
  changes: readonly CutLinksChange[],
): MessageProgress {
  const durationUs = transit.arrivesUs - transit.sentUs;
  if (durationUs <= 0) return { share: 1, held: false };
  const link = `${transit.from}>${transit.to}`;
  let cut = false;
  let time = transit.sentUs;
  let share = 0;
  const move = (until: Micros): void => {
    const span = until - time;
    if (span <= 0) return;
    if (cut && share <= transit.partitionLineAt) {
      share = Math.min(transit.partitionLineAt, share + span / durationUs);
    } else {
      const remainingUs = transit.arrivesUs - time;
      share = remainingUs <= 0 ? 1 : share + ((1 - share) * span) / remainingUs;
    }
    time = until;
  };
  for (const change of changes) {
    if (change.us > us) break;
    move(Math.min(change.us, us));
    cut = change.value.has(link);
  }
  move(us);
  return { share: Math.max(0, Math.min(1, share)), held: cut && share === transit.partitionLineAt };
}
