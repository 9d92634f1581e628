/**
 * Tracks the obstacles for timeline label placement: boxes that a label must not overlap, and lines
 * that it should avoid. Coordinates are in px.
 */

export interface BoxEdges {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

interface Segment {
  /** The message that this line belongs to. A label may cover its own line. */
  readonly owner: number;
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
  /** The cost of covering this line with a label. */
  readonly weight: number;
}

export function createCenteredBox(x: number, y: number, width: number, height: number): BoxEdges {
  return {
    left: x - width / 2,
    right: x + width / 2,
    top: y - height / 2,
    bottom: y + height / 2,
  };
}

const overlaps = (a: BoxEdges, b: BoxEdges): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

/** Tests whether a segment passes through a box, using Liang-Barsky clipping. */
function intersectsBox({ x1, y1, x2, y2 }: Segment, box: BoxEdges): boolean {
  let from = 0;
  let to = 1;
  const clips = (delta: number, limit: number): boolean => {
    if (delta === 0) return limit >= 0;
    const share = limit / delta;
    if (delta < 0) from = Math.max(from, share);
    else to = Math.min(to, share);
    return from <= to;
  };
  const [dx, dy] = [x2 - x1, y2 - y1];
  return (
    clips(-dx, x1 - box.left) &&
    clips(dx, box.right - x1) &&
    clips(-dy, y1 - box.top) &&
    clips(dy, box.bottom - y1)
  );
}

export class LabelObstacleMap {
  private readonly boxes: BoxEdges[] = [];
  private readonly segments: Segment[] = [];

  addBox(box: BoxEdges): void {
    this.boxes.push(box);
  }

  addLine(segment: Segment): void {
    this.segments.push(segment);
  }

  isFree(box: BoxEdges): boolean {
    for (const other of this.boxes) if (overlaps(box, other)) return false;
    return true;
  }

  /**
   * Sums the weights of all lines that pass through a box, except those that belong to `owners`.
   */
  getCrossingCost(box: BoxEdges, owners: readonly number[] = []): number {
    let sum = 0;
    for (const segment of this.segments) {
      if (segment.x1 > box.right && segment.x2 > box.right) continue;
      if (segment.x1 < box.left && segment.x2 < box.left) continue;
      if (intersectsBox(segment, box) && !owners.includes(segment.owner)) sum += segment.weight;
    }
    return sum;
  }
}
