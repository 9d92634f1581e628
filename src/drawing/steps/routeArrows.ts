/** Routes the arrows of a step diagram: each runs down the gap beside its receiver, clear of the markers. */
import type { DiagramArrow } from './buildStepDiagram';

export const MARKER_RADIUS_PX = 11;
/** How far above a step the events between it and the previous step are drawn. */
export const BETWEEN_STEPS_PX = 20;
const HEAD_PX = 6;
const CORNER_PX = 7;
const TRACK_SPACING_PX = 7;

export interface DiagramGrid {
  readonly laneWidth: number;
  /** The center of each step's marker. */
  readonly rowYs: readonly number[];
}

type Point = readonly [x: number, y: number];

export interface ArrowRoute {
  readonly arrow: DiagramArrow;
  readonly start: Point;
  readonly line: string;
  /** A triangle, or a cross if the message was dropped. */
  readonly head: string;
}

export const getLaneX = ({ laneWidth }: DiagramGrid, lane: number): number =>
  (lane + 0.5) * laneWidth;

/** Gap n is to the left of lane n. */
const getGap = ({ fromLane, toLane }: DiagramArrow): number =>
  fromLane > toLane ? toLane + 1 : toLane;

/** Gives arrows that share a gap and a row different tracks. The arrows must be in the order of their ends. */
function assignTracks(arrows: readonly DiagramArrow[]): readonly number[] {
  const tracks: number[] = [];
  for (const arrow of arrows) {
    const taken = tracks.filter(
      (_, at) =>
        getGap(arrows[at]!) === getGap(arrow) &&
        arrows[at]!.toRow > arrow.fromRow - (arrow.isSenderListed ? 0 : 1),
    );
    let track = 0;
    while (taken.includes(track)) track++;
    tracks.push(track);
  }
  return tracks;
}

function formatRoundedPath(points: readonly Point[]): string {
  const moveToward = ([x, y]: Point, [toX, toY]: Point): string => {
    const share = Math.min(0.5, CORNER_PX / Math.hypot(toX - x, toY - y));
    return `${x + (toX - x) * share} ${y + (toY - y) * share}`;
  };
  return points
    .map((point, at) => {
      const [before, after] = [points[at - 1], points[at + 1]];
      if (before === undefined) return `M${point.join(' ')}`;
      if (after === undefined) return `L${point.join(' ')}`;
      return `L${moveToward(point, before)}Q${point.join(' ')} ${moveToward(point, after)}`;
    })
    .join('');
}

export function routeArrows(arrows: readonly DiagramArrow[], grid: DiagramGrid): ArrowRoute[] {
  const { laneWidth, rowYs } = grid;
  const tracks = assignTracks(arrows);
  return arrows.map((arrow, at) => {
    const { fromLane, toLane, fromRow, toRow, isSenderListed, isDropped } = arrow;
    const count =
      1 + Math.max(...tracks.filter((_, one) => getGap(arrows[one]!) === getGap(arrow)));
    const spacing = Math.min(TRACK_SPACING_PX, laneWidth / 3 / count);
    const trackX = getGap(arrow) * laneWidth + (tracks[at]! - (count - 1) / 2) * spacing;
    const [fromX, toX] = [getLaneX(grid, fromLane), getLaneX(grid, toLane)];
    const [fromY, toY] = [rowYs[fromRow]! - (isSenderListed ? 0 : BETWEEN_STEPS_PX), rowYs[toRow]!];
    // A reply leaves at an angle, or it would cover the request that arrived at the same marker.
    const isReply = isSenderListed && arrows.some((one) => one.toRow === fromRow);
    const drop = isReply ? Math.min(BETWEEN_STEPS_PX - 2, Math.abs(trackX - fromX)) : 0;
    const turn: Point = [fromX + Math.sign(trackX - fromX) * drop, fromY + drop];
    const side = Math.sign(trackX - toX);
    const tipX = toX + side * (MARKER_RADIUS_PX + 2);
    const baseX = tipX + side * HEAD_PX;
    const endX = toX + side * Math.min(Math.abs(baseX - toX), Math.abs(trackX - toX));
    const start: Point = [fromX, fromY];
    return {
      arrow,
      start,
      line: formatRoundedPath([start, turn, [trackX, turn[1]], [trackX, toY], [endX, toY]]),
      head: isDropped
        ? `M${tipX} ${toY - 4}l${side * 8} 8m0 -8l${-side * 8} 8`
        : `M${tipX} ${toY}L${baseX} ${toY - 3.5}v7z`,
    };
  });
}
