/** The outlines on a record card, as SVG paths. */
import type { Box, Point } from '../types';

const CROWN = [
  [-0.4, 0.3],
  [-0.5, -0.24],
  [-0.22, 0],
  [0, -0.34],
  [0.22, 0],
  [0.5, -0.24],
  [0.4, 0.3],
] as const;
const STALE_TILT = -0.35;

const join = (...values: readonly number[]): string =>
  values.map((value) => Math.round(value * 10) / 10).join(' ');

/** `top` and `bottom` are the radii of the corners. */
export function buildBoxPath({ x, y, w, h }: Box, top: number, bottom = top): string {
  const turn = (r: number, dx: number, dy: number): string =>
    r > 0 ? `a${join(r, r, 0, 0, 1, dx * r, dy * r)}` : '';
  return (
    `M${join(x, y + top)}${turn(top, 1, -1)}H${join(x + w - top)}${turn(top, 1, 1)}` +
    `V${join(y + h - bottom)}${turn(bottom, -1, 1)}H${join(x + bottom)}${turn(bottom, -1, -1)}Z`
  );
}

export const buildTopEdgePath = ({ x, y, w }: Box): string => `M${join(x, y)}h${join(w)}`;

export function buildRowCrownPath(center: Point, width: number, isStale: boolean): string {
  const tilt = isStale ? STALE_TILT : 0;
  const [cos, sin] = [width * Math.cos(tilt), width * Math.sin(tilt)];
  const corners = CROWN.map(([x, y]) =>
    join(center.x + x * cos - y * sin, center.y + x * sin + y * cos),
  );
  return `M${corners.join('L')}Z`;
}

/** A triangle with an exclamation mark, 16 px wide. The point is the middle of its left side. */
export const buildWarningPath = ({ x, y }: Point): string =>
  `M${join(x, y + 7)}h16l-8 -14Zm8 -8.5v3m0 2.8v.1`;

/** The point is the middle of the check mark's left side. */
export const buildCheckPath = ({ x, y }: Point, width: number): string =>
  `M${join(x, y)}l${join(0.35 * width, 0.35 * width, 0.65 * width, -0.75 * width)}`;
