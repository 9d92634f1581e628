/**
 * Computes the leader bar's bands for leadership periods, gaps for times without a leader, and
 * churn regions where leaders change too fast to draw individually. The output is bounded by the
 * bar's width, however long the run is.
 */
import type { Micros } from '../../engine/protocol';
import type { Reign } from '../../session/types';
import type { Band, Crowd, Gap, Scale, Shared, StripInput } from './stripTypes';

/**
 * Minimum width of a leadership band. A cell of this width in which three or more periods start
 * counts as churn.
 */
export const LEAST_REIGN_PX = 3;
const CROWDED = 3;

/**
 * Numbers of colors and patterns for distinguishing leaders. Together they give 24 combinations.
 */
export const TINTS = 6;
export const PATTERNS = 4;

/** Estimates the width that a node name needs in a band at a 13 px font size. */
const labelPx = (name: string): number => 8 + name.length * 8;
/** Widths needed for the explanatory text of a band or gap, excluding any node name. */
const MEANING_PX = 104;
const NOBODY_PX = 76;
const AT_ONCE_PX = 96;
const OUTDATED_PX = 190;

/** A time range during which the set of leaders does not change. */
export interface Piece {
  readonly fromUs: Micros;
  readonly toUs: Micros;
  readonly reigns: readonly Reign[];
}

/** Splits the run at every start and end of a leadership period, in a single sweep. */
export function cutPieces(reigns: readonly Reign[], spanUs: Micros): Piece[] {
  const ends = reigns.flatMap(({ fromUs, toUs }) => [fromUs, toUs ?? spanUs]);
  const cuts = [...new Set([0, ...ends, spanUs])]
    .filter((us) => us <= spanUs)
    .sort((a, b) => a - b);
  const starting = [...reigns].sort((a, b) => a.fromUs - b.fromUs);
  let next = 0;
  let standing: readonly Reign[] = [];
  return cuts.slice(0, -1).map((fromUs, index) => {
    const fresh: Reign[] = [];
    for (let one = starting[next]; one !== undefined && one.fromUs <= fromUs;) {
      fresh.push(one);
      one = starting[++next];
    }
    standing = [...standing, ...fresh].filter(({ toUs }) => (toUs ?? spanUs) > fromUs);
    return { fromUs, toUs: cuts[index + 1]!, reigns: standing };
  });
}

/**
 * Finds the regions where at least three leadership periods start within the minimum band width.
 */
export function crowdsOf(reigns: readonly Reign[], { spanUs, widthPx }: StripInput): Crowd[] {
  const counts = new Map<number, number>();
  for (const { fromUs } of reigns) {
    if (fromUs > spanUs) continue;
    const cell = Math.floor(((fromUs / spanUs) * widthPx) / LEAST_REIGN_PX);
    counts.set(cell, (counts.get(cell) ?? 0) + 1);
  }
  const crowds: { x: number; width: number; count: number }[] = [];
  const crowded = [...counts].filter(([, count]) => count >= CROWDED).sort(([a], [b]) => a - b);
  for (const [cell, count] of crowded) {
    const x = cell * LEAST_REIGN_PX;
    const last = crowds[crowds.length - 1];
    if (last !== undefined && last.x + last.width === x) {
      last.width += LEAST_REIGN_PX;
      last.count += count;
    } else crowds.push({ x, width: LEAST_REIGN_PX, count });
  }
  return crowds;
}

/**
 * True if the range lies entirely within a churn region. The regions must be sorted and disjoint.
 */
export function isInside(crowds: readonly Crowd[], x: number, endX: number): boolean {
  let low = 0;
  let high = crowds.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const { x: from, width } = crowds[middle]!;
    if (from + width <= x) low = middle + 1;
    else high = middle;
  }
  const crowd = crowds[low];
  return crowd !== undefined && x >= crowd.x && endX <= crowd.x + crowd.width;
}

/**
 * Builds the leadership bands, merging adjacent intervals of one period that are in the same row.
 */
export function bandsOf(pieces: readonly Piece[], input: StripInput, x: Scale): Band[] {
  const bands: (Band & { readonly reign: Reign; readonly endUs: Micros })[] = [];
  /** Index of the most recent band of each leadership period. */
  const lasts = new Map<Reign, number>();
  const indices = new Map(input.nodes.map((id, index) => [id, index]));
  for (const piece of pieces) {
    piece.reigns.forEach((reign, row) => {
      const rows = piece.reigns.length;
      const place = lasts.get(reign) ?? -1;
      const last = bands[place];
      const goesOn = last?.row === row && last.rows === rows && last.endUs === piece.fromUs;
      const from = goesOn ? last.x : x(piece.fromUs);
      const index = indices.get(reign.leader) ?? 0;
      const band = {
        reign,
        endUs: piece.toUs,
        node: reign.leader,
        fromUs: reign.fromUs,
        toUs: reign.toUs,
        attempt: reign.attempt,
        x: from,
        width: Math.max(LEAST_REIGN_PX, x(piece.toUs) - from),
        row,
        rows,
        tint: (index % TINTS) + 1,
        pattern: (Math.floor(index / TINTS) + index) % PATTERNS,
        label: null,
        said: false,
      };
      if (goesOn) bands[place] = band;
      else lasts.set(reign, bands.push(band) - 1);
    });
  }
  const widest = new Map<Reign, Band>();
  for (const band of bands) {
    // A band that shares its height with another is too short for a name.
    if (band.rows > 1) continue;
    if (band.width > (widest.get(band.reign)?.width ?? 0)) widest.set(band.reign, band);
  }
  return bands.map(({ reign, endUs: _, ...band }) => {
    const best = widest.get(reign);
    const named = best?.x === band.x && band.rows === 1;
    const known = Math.min(band.x + band.width, x(input.frontierUs)) - band.x;
    const room = known - labelPx(band.node);
    return { ...band, label: named && room >= 0 ? band.node : null, said: room >= MEANING_PX };
  });
}

/**
 * Returns the intervals with several simultaneous leaders that are wide enough to show their names.
 */
export function sharedOf(
  pieces: readonly Piece[],
  { frontierUs, spanUs, canBothLead }: StripInput,
  x: Scale,
): Shared[] {
  return pieces
    .filter(({ reigns }) => reigns.length > 1)
    .flatMap(({ fromUs, toUs, reigns }) => {
      const outdated = canBothLead?.(reigns) === false;
      const inOrder = outdated ? reigns.toSorted((a, b) => a.attempt - b.attempt) : reigns;
      const nodes = inOrder.map(({ leader }) => leader);
      const room = x(Math.min(toUs, frontierUs)) - x(fromUs) - labelPx(nodes.join(', '));
      if (room < 0) return [];
      const ends = toUs < spanUs ? toUs : null;
      const said = room >= (outdated ? OUTDATED_PX : AT_ONCE_PX);
      return [{ nodes, outdated, x: x(fromUs), width: x(toUs) - x(fromUs), toUs: ends, said }];
    });
}

export function gapsOf(
  pieces: readonly Piece[],
  { frontierUs, spanUs }: StripInput,
  x: Scale,
): Gap[] {
  return pieces
    .filter(({ reigns }) => reigns.length === 0)
    .map(({ fromUs, toUs }) => ({
      x: x(fromUs),
      width: x(toUs) - x(fromUs),
      fromUs,
      toUs: toUs < spanUs ? toUs : null,
      said: x(Math.min(toUs, frontierUs)) - x(fromUs) >= NOBODY_PX,
    }));
}
