/**
 * SVG path data for the icons and small symbols drawn on nodes. Fills and colors come from the
 * style sheet.
 */
import type { NodeKindGlyph } from '../engine/protocol';
import { roundToTenth } from './cachedSvgElements';

const n = roundToTenth;

/** Stroked icons for each node kind, in a box from -12 to 12. */
export const NODE_KIND_ICON_PATHS: { readonly [K in NodeKindGlyph]: string } = {
  server: 'M-8 -8H8V-1H-8ZM-8 1H8V8H-8ZM-5 -4.5H-4M-1 -4.5H4.5M-5 4.5H-4M-1 4.5H4.5',
  store:
    'M-8 -6A8 3 0 1 1 8 -6A8 3 0 1 1 -8 -6V6A8 3 0 0 0 8 6V-6M-8 -2A8 3 0 0 0 8 -2M-8 2A8 3 0 0 0 8 2',
  client: 'M-9 -8H9V5H-9ZM-5 9H5M0 5V9M-5 -4L-2 -1.5L-5 1M0 1H4',
  person: 'M0 -9A4 4 0 1 1 0 -1A4 4 0 1 1 0 -9M-8 9C-8 0 8 0 8 9Z',
  bank: 'M-9 -4L0 -10L9 -4ZM-6 -1V5M-2 -1V5M2 -1V5M6 -1V5M-9 8H9',
  gateway: 'M-9 0H9M-5 -4L-9 0L-5 4M5 -4L9 0L5 4M0 -9V9',
};

/** Builds the inward-pointing wedge that marks the quorum on a vote gauge. */
export function buildQuorumNotchPath(radius: number, angle: number, size: number): string {
  const tip = radius - size * 0.8;
  const out = radius + size;
  const half = (size * 0.85) / out;
  const p = (r: number, a: number): string => `${n(r * Math.cos(a))} ${n(r * Math.sin(a))}`;
  return `M${p(tip, angle)}L${p(out, angle - half)}L${p(out, angle + half)}Z`;
}

/** Builds the arrow before the name of the leader that a node follows. It starts at (x, y). */
export function buildBelievedLeaderArrowPath(x: number, y: number): string {
  return `M${n(x)} ${n(y)}h10m-3.5 -3.5l3.5 3.5l-3.5 3.5`;
}
