/** Builds SVG path data for pills, the labeled shapes that represent messages, around the origin. */
import type { MessageShape } from '../engine/protocol';
import { roundToTenth } from './cachedSvgElements';

const n = roundToTenth;

/** An announcement has pointed ends, so that not only its color tells it from a request. */
export function buildMessagePillPath(shape: MessageShape, w: number, h: number): string {
  const y = h / 2;
  if (shape === 'announce') {
    const neck = n(w / 2 - h * 0.28);
    return `M${-neck} ${-y}H${neck}L${w / 2} 0L${neck} ${y}H${-neck}L${-w / 2} 0Z`;
  }
  const x = n(w / 2 - y);
  return `M${-x} ${-y}H${x}a${y} ${y} 0 0 1 0 ${h}H${-x}a${y} ${y} 0 0 1 0 ${-h}Z`;
}

/** Builds the check mark of a grant or the cross of a rejection, at the left end of the pill. */
export function buildPillIconPath(shape: MessageShape, w: number, h: number): string {
  const x = n((h - w) / 2);
  if (shape === 'grant') return `M${x} 0m-4 .5l2.8 3l5.2 -7`;
  return shape === 'refusal' ? `M${x} 0m-3.5 -3.5l7 7m0 -7l-7 7` : '';
}

export const PILL_ARROW_PATH = 'M6.5 0L-4.5 5L-2 0L-4.5 -5Z';
