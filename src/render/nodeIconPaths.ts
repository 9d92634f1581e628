/**
 * SVG path data for the icons and small symbols drawn on nodes. Fills and colors come from the
 * style sheet.
 */
import type { NodeKindGlyph } from '../engine/protocol';
import { roundToTenth } from './cachedSvgElements';

const n = roundToTenth;

/** Returns the attributes of a node's `rect`. Stores and banks are squares. */
export function getNodeShape(
  kind: NodeKindGlyph,
  radius: number,
): Readonly<Record<'x' | 'y' | 'width' | 'height' | 'rx', number>> {
  const isSquare = kind === 'store' || kind === 'bank';
  const half = isSquare ? radius * 0.9 : radius;
  return {
    x: -half,
    y: -half,
    width: 2 * half,
    height: 2 * half,
    rx: isSquare ? half * 0.45 : half,
  };
}

/** The corners of a crown, in node radii. */
const CROWN = [
  [-0.48, -1.02],
  [-0.6, -1.58],
  [-0.27, -1.33],
  [0, -1.68],
  [0.27, -1.33],
  [0.6, -1.58],
  [0.48, -1.02],
] as const;

export function buildCrownPath(radius: number): string {
  return `M${CROWN.map(([x, y]) => `${n(x * radius)} ${n(y * radius)}`).join('L')}Z`;
}

/** Builds the inward-pointing wedge that marks the quorum on a vote gauge. */
export function buildQuorumNotchPath(radius: number, angle: number, size: number): string {
  const tip = radius - size * 0.8;
  const out = radius + size;
  const half = (size * 0.85) / out;
  const p = (r: number, a: number): string => `${n(r * Math.cos(a))} ${n(r * Math.sin(a))}`;
  return `M${p(tip, angle)}L${p(out, angle - half)}L${p(out, angle + half)}Z`;
}
