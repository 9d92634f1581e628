/** Marks an exported image of a run whose algorithm has a deliberate bug. */
import { estimateTextWidth } from '../drawing/fontMetrics';
import type { RunView } from '../session/types';
import type { SvgDrawing } from './svgDocument';
import { SvgNode, appendSvgNode } from './svgTree';

const BAND_PX = 30;
const FONT_PX = 15;
const MARGIN = 24;

/** Returns the sentence that marks an export, or an empty string for a correct algorithm. */
export function formatBugLabel({ algorithm: { bug } }: Pick<RunView, 'algorithm'>): string {
  return bug === undefined ? '' : `Bug switched on: ${bug.question}`;
}

/**
 * Adds a band that names the bug above the drawing. With `keepsSize`, as for slides, the drawing
 * shrinks to make room.
 */
export function addBugLabel(
  drawing: SvgDrawing,
  run: Pick<RunView, 'algorithm'>,
  keepsSize: boolean,
): SvgDrawing {
  const label = formatBugLabel(run);
  if (label === '') return drawing;
  const { width, height, text } = drawing;
  const scale = keepsSize ? (height - BAND_PX) / height : 1;
  const shape = new SvgNode('g');
  const transform = `translate(${(width * (1 - scale)) / 2} ${BAND_PX}) scale(${scale})`;
  appendSvgNode(shape, 'g', { transform }).appendChild(drawing.shape);
  appendSvgNode(shape, 'rect', { width, height: BAND_PX, fill: 'var(--alarm-soft)' });
  const fit = Math.min(1, (width - 2 * MARGIN) / estimateTextWidth(label, FONT_PX));
  const style = { 'font-size': FONT_PX * fit, fill: 'var(--ink)' };
  appendSvgNode(shape, 'text', { x: MARGIN, y: 20, ...style }, label);
  return {
    ...drawing,
    shape,
    height: keepsSize ? height : height + BAND_PX,
    text: `${label} ${text}`.trim(),
  };
}
