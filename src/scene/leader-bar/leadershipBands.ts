/**
 * Computes the leader bar's rectangles for leadership periods, leaderless gaps and stretches of
 * rapid leader changes. Their number is limited by the bar's width, however long the run is.
 */
import type { Micros } from '../../engine/protocol';
import type { LeadershipPeriod } from '../../session/types';
import type {
  LeadershipBand,
  LeaderChurnRegion,
  LeaderlessGap,
  TimeToPixelScale,
  SimultaneousLeadersRegion,
  LeaderBarInput,
} from './leaderBarTypes';
import { isNumericNodeId } from '../../lib/numericNodeId';

/**
 * Minimum drawn width of a leadership period. If three or more periods start within this width,
 * they are drawn as one region of rapid leader changes.
 */
export const MIN_LEADERSHIP_BAND_PX = 3;
const MIN_PERIODS_FOR_CHURN = 3;

/** Estimates the width that a node name needs in a band at a 13 px font size. */
const estimateLabelWidth = (name: string): number => 8 + name.length * 8;
/** The width of the word "node", which a sentence puts before a numeric ID. */
export const estimateNounWidth = (id: string): number => (isNumericNodeId(id) ? 44 : 0);
/** Width needed for the text that says a node leads, excluding the node's name. */
const LEADS_LABEL_PX = 104;
const NO_LEADER_LABEL_PX = 76;
const SPLIT_BRAIN_LABEL_PX = 96;
const STALE_LEADER_LABEL_PX = 190;

/** A time range during which the set of leaders does not change. */
export interface LeadershipInterval {
  readonly fromUs: Micros;
  readonly toUs: Micros;
  readonly leadershipPeriods: readonly LeadershipPeriod[];
}

/** Splits the run at every start and end of a leadership period, in a single sweep. */
export function splitIntoLeadershipIntervals(
  leadershipPeriods: readonly LeadershipPeriod[],
  spanUs: Micros,
): LeadershipInterval[] {
  const ends = leadershipPeriods.flatMap(({ fromUs, toUs }) => [fromUs, toUs ?? spanUs]);
  const cuts = [...new Set([0, ...ends, spanUs])]
    .filter((us) => us <= spanUs)
    .sort((a, b) => a - b);
  const starting = [...leadershipPeriods].sort((a, b) => a.fromUs - b.fromUs);
  let next = 0;
  let active: readonly LeadershipPeriod[] = [];
  return cuts.slice(0, -1).map((fromUs, index) => {
    const fresh: LeadershipPeriod[] = [];
    for (let one = starting[next]; one !== undefined && one.fromUs <= fromUs;) {
      fresh.push(one);
      one = starting[++next];
    }
    active = [...active, ...fresh].filter(({ toUs }) => (toUs ?? spanUs) > fromUs);
    return { fromUs, toUs: cuts[index + 1]!, leadershipPeriods: active };
  });
}

/**
 * Finds the parts of the bar where leaders change too quickly to draw individually: at least three
 * leadership periods start within `MIN_LEADERSHIP_BAND_PX`.
 */
export function findLeaderChurnRegions(
  leadershipPeriods: readonly LeadershipPeriod[],
  { spanUs, widthPx }: LeaderBarInput,
): LeaderChurnRegion[] {
  const counts = new Map<number, number>();
  for (const { fromUs } of leadershipPeriods) {
    if (fromUs > spanUs) continue;
    const cell = Math.floor(((fromUs / spanUs) * widthPx) / MIN_LEADERSHIP_BAND_PX);
    counts.set(cell, (counts.get(cell) ?? 0) + 1);
  }
  const regions: { x: number; width: number; count: number }[] = [];
  const crowded = [...counts]
    .filter(([, count]) => count >= MIN_PERIODS_FOR_CHURN)
    .sort(([a], [b]) => a - b);
  for (const [cell, count] of crowded) {
    const x = cell * MIN_LEADERSHIP_BAND_PX;
    const last = regions[regions.length - 1];
    if (last !== undefined && last.x + last.width === x) {
      last.width += MIN_LEADERSHIP_BAND_PX;
      last.count += count;
    } else regions.push({ x, width: MIN_LEADERSHIP_BAND_PX, count });
  }
  return regions;
}

/**
 * True if the range lies entirely within one region of rapid leader changes. The regions must be
 * sorted and disjoint.
 */
export function isInsideChurnRegion(
  regions: readonly LeaderChurnRegion[],
  x: number,
  endX: number,
): boolean {
  let low = 0;
  let high = regions.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const { x: from, width } = regions[middle]!;
    if (from + width <= x) low = middle + 1;
    else high = middle;
  }
  const region = regions[low];
  return region !== undefined && x >= region.x && endX <= region.x + region.width;
}

/**
 * Builds the rectangles that show leadership periods. Adjacent pieces of one period are merged if
 * they are in the same row.
 */
export function buildLeadershipBands(
  intervals: readonly LeadershipInterval[],
  input: LeaderBarInput,
  x: TimeToPixelScale,
): LeadershipBand[] {
  const bands: (LeadershipBand & { readonly period: LeadershipPeriod; readonly endUs: Micros })[] =
    [];
  /** Maps each leadership period to the index of the last rectangle built for it. */
  const lastBandIndexes = new Map<LeadershipPeriod, number>();
  for (const interval of intervals) {
    interval.leadershipPeriods.forEach((period, row) => {
      const rows = interval.leadershipPeriods.length;
      const place = lastBandIndexes.get(period) ?? -1;
      const last = bands[place];
      const continues = last?.row === row && last.rows === rows && last.endUs === interval.fromUs;
      const from = continues ? last.x : x(interval.fromUs);
      const band = {
        period,
        endUs: interval.toUs,
        node: period.leader,
        fromUs: period.fromUs,
        toUs: period.toUs,
        attempt: period.attempt,
        x: from,
        width: Math.max(MIN_LEADERSHIP_BAND_PX, x(interval.toUs) - from),
        row,
        rows,
        label: null,
        said: false,
      };
      if (continues) bands[place] = band;
      else lastBandIndexes.set(period, bands.push(band) - 1);
    });
  }
  const widest = new Map<LeadershipPeriod, LeadershipBand>();
  for (const band of bands) {
    // Skip rectangles that share the bar's height with another leader, because they are too thin
    // for a name.
    if (band.rows > 1) continue;
    if (band.width > (widest.get(band.period)?.width ?? 0)) widest.set(band.period, band);
  }
  return bands.map(({ period, endUs: _, ...band }) => {
    const best = widest.get(period);
    const named = best?.x === band.x && band.rows === 1;
    const known = Math.min(band.x + band.width, x(input.frontierUs)) - band.x;
    const freePx = known - estimateLabelWidth(band.node);
    return {
      ...band,
      label: named && freePx >= 0 ? band.node : null,
      said: freePx >= LEADS_LABEL_PX + estimateNounWidth(band.node),
    };
  });
}

/**
 * Returns the periods that have several simultaneous leaders. Periods too narrow to show the
 * leaders' names are omitted.
 */
export function buildSimultaneousLeadersRegions(
  intervals: readonly LeadershipInterval[],
  { frontierUs, spanUs, canBothLead }: LeaderBarInput,
  x: TimeToPixelScale,
): SimultaneousLeadersRegion[] {
  return intervals
    .filter(({ leadershipPeriods }) => leadershipPeriods.length > 1)
    .flatMap(({ fromUs, toUs, leadershipPeriods }) => {
      const outdated = canBothLead?.(leadershipPeriods) === false;
      const inOrder = outdated
        ? leadershipPeriods.toSorted((a, b) => a.attempt - b.attempt)
        : leadershipPeriods;
      const nodes = inOrder.map(({ leader }) => leader);
      const freePx =
        x(Math.min(toUs, frontierUs)) - x(fromUs) - estimateLabelWidth(nodes.join(', '));
      if (freePx < 0) return [];
      const ends = toUs < spanUs ? toUs : null;
      const nounPx = estimateNounWidth(nodes[0] ?? '');
      const said =
        freePx >= (outdated ? STALE_LEADER_LABEL_PX + nounPx : SPLIT_BRAIN_LABEL_PX) + nounPx;
      return [{ nodes, outdated, x: x(fromUs), width: x(toUs) - x(fromUs), toUs: ends, said }];
    });
}

export function buildLeaderlessGaps(
  intervals: readonly LeadershipInterval[],
  { frontierUs, spanUs, selfBeliefs, hasRounds }: LeaderBarInput,
  x: TimeToPixelScale,
): LeaderlessGap[] {
  const findWinner = (fromUs: Micros, toUs: Micros): Pick<LeaderlessGap, 'winner'> => {
    const [claim, rival] = selfBeliefs.filter(
      (one) => one.fromUs < toUs && (one.toUs ?? spanUs) > fromUs,
    );
    // A claim from before the gap is a stale leader's, and one that ends inside it has failed.
    if (!claim || rival || claim.fromUs <= fromUs || (claim.toUs ?? spanUs) < toUs) return {};
    return { winner: { node: claim.node, endX: x(Math.min(toUs, frontierUs)) } };
  };
  return intervals
    .filter(({ leadershipPeriods }) => leadershipPeriods.length === 0)
    .map(({ fromUs, toUs }) => ({
      x: x(fromUs),
      width: x(toUs) - x(fromUs),
      fromUs,
      toUs: toUs < spanUs ? toUs : null,
      said: x(Math.min(toUs, frontierUs)) - x(fromUs) >= NO_LEADER_LABEL_PX,
      ...(hasRounds === true && findWinner(fromUs, toUs)),
    }));
}
