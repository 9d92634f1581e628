/** Lays out a cluster's status over time. The number of shapes is limited by the bar's width, however long the run is. */
import type { Micros, NodeId } from '../../engine/protocol';
import { hasPrimary } from '../../measure/clusterStatus';
import type { StatusInterval } from '../../measure/statusHistory';
import { RUN_START, listStatusIntervals, mergeIntervals } from '../../measure/statusHistory';
import { hasRounds } from '../../narration/rounds/rounds';
import { getClockUs } from '../../session/clockTime';
import type { RunView } from '../../session/types';

export interface BarSegment {
  readonly kind: 'leader' | 'outage' | 'conflict';
  /** The working leader, or the active leaders of a conflict. */
  readonly nodes: readonly NodeId[];
  readonly x: number;
  readonly width: number;
  /** The width up to the playhead, which a label must fit. */
  readonly shownWidth: number;
  readonly fromUs: Micros;
  /** Null if the status still holds at the playhead. */
  readonly toUs: Micros | null;
}

export interface StatusBarLayout {
  /** Outages and conflicts come last, because they are drawn wide enough to see. */
  readonly segments: readonly BarSegment[];
  /** Outages during a conflict, which is the more important news. */
  readonly strips: readonly BarSegment[];
  /** Stale leaders, beside a working one or during an outage. */
  readonly stale: readonly BarSegment[];
  /** Stretches in which the status changes too quickly to draw. */
  readonly crowds: readonly {
    readonly x: number;
    readonly width: number;
    readonly count: number;
  }[];
  /** The playhead's marker, which is inside the last segment once an exercise has ended. */
  readonly headX: number;
  readonly leaderWord: 'leader' | 'primary';
}

const MIN_SEGMENT_PX = 2;
const MIN_STRIP_PX = 8;
const CROWD_CELL_PX = 3;
const MIN_CHANGES_IN_CROWD = 5;

/** The bar ends at the playhead's marker. Nothing changes after an exercise has ended, so its last status fills the rest. */
export function getBarEndUs(run: RunView, spanUs: Micros): Micros {
  const isOver =
    hasRounds(run) && run.ended?.reason === 'quiet' && run.playhead.event >= run.frontier.event;
  return isOver ? spanUs : Math.min(spanUs, getClockUs(run));
}

function findCrowds(segments: readonly BarSegment[]): StatusBarLayout['crowds'] {
  const counts = new Map<number, number>();
  for (const { x } of segments) {
    const cell = x - (x % CROWD_CELL_PX);
    counts.set(Math.round(cell), (counts.get(Math.round(cell)) ?? 0) + 1);
  }
  const crowds: { x: number; width: number; count: number }[] = [];
  for (const [x, count] of counts) {
    const last = crowds.at(-1);
    if (count < MIN_CHANGES_IN_CROWD) continue;
    if (last === undefined || last.x + last.width !== x)
      crowds.push({ x, width: CROWD_CELL_PX, count });
    else Object.assign(last, { width: last.width + CROWD_CELL_PX, count: last.count + count });
  }
  return crowds;
}

/** The last status reaches to the end of the bar, so that playback only has to move a clipping edge. */
export function layOutStatusBar(run: RunView, spanUs: Micros, widthPx: number): StatusBarLayout {
  const to = { event: run.playhead.event, us: Math.max(spanUs, run.playhead.us) };
  const intervals = listStatusIntervals(run.statusChanges, { from: RUN_START, to });
  const scale = widthPx / spanUs;
  const endUs = getBarEndUs(run, spanUs);
  const place = (
    { fromUs, toUs }: StatusInterval,
    kind: BarSegment['kind'],
    nodes: readonly NodeId[],
  ): BarSegment => ({
    kind,
    nodes,
    x: fromUs * scale,
    width: Math.max(MIN_SEGMENT_PX, (toUs - fromUs) * scale),
    shownWidth: (Math.min(toUs, endUs) - fromUs) * scale,
    fromUs,
    toUs: toUs < to.us ? toUs : null,
  });
  const all = mergeIntervals(
    intervals,
    ({ working, conflicting }) => conflicting.join() || (working ?? ''),
  ).map((one) => {
    if (one.conflicting.length > 0) return place(one, 'conflict', one.conflicting);
    return one.working === null ? place(one, 'outage', []) : place(one, 'leader', [one.working]);
  });
  const crowds = findCrowds(all);
  const segments = all.filter(
    ({ x, width }) =>
      !crowds.some((crowd) => x >= crowd.x && x + width <= crowd.x + crowd.width + MIN_SEGMENT_PX),
  );
  return {
    segments: segments.toSorted(
      (a, b) => Number(a.kind !== 'leader') - Number(b.kind !== 'leader'),
    ),
    strips: mergeIntervals(
      intervals,
      ({ working, conflicting }) => (working === null && conflicting.join()) || null,
    )
      .map((one) => place(one, 'outage', []))
      .filter(({ shownWidth }) => shownWidth > MIN_STRIP_PX),
    stale: mergeIntervals(intervals, ({ working, conflicting, stale }) =>
      conflicting.length === 0 && stale.length > 0 ? [working, ...stale].join() : null,
    )
      .map((one) => place(one, one.working === null ? 'outage' : 'leader', one.stale))
      .filter(({ shownWidth }) => shownWidth > MIN_STRIP_PX),
    crowds,
    headX: getClockUs(run) * scale,
    leaderWord: hasPrimary(run) ? 'primary' : 'leader',
  };
}
