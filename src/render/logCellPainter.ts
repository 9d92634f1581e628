/** Paints log entries, in a node's label and in the log grid. Each term has its own color. */
import { getTermTint } from '../lib/termTint';
import type { Box } from '../drawing/types';
import type { CachedSvgElement, SvgElementFactory } from './cachedSvgElements';
import { SvgElementPool, appendSvgChild } from './cachedSvgElements';

interface CellElements {
  readonly root: CachedSvgElement;
  readonly box: CachedSvgElement;
  readonly text: CachedSvgElement;
}

export class LogCellPainter extends SvgElementPool<CellElements> {
  constructor(make: SvgElementFactory, parent: CachedSvgElement) {
    super(() => {
      const root = appendSvgChild(make, parent, 'g');
      return {
        root,
        box: appendSvgChild(make, root, 'rect', 'cell-box'),
        text: appendSvgChild(make, root, 'text', 'cell-term'),
      };
    });
  }

  /** `term` is null for an empty slot or a snapshot. */
  add({ x, y, w, h }: Box, label: string, term: number | null, isCommitted: boolean): void {
    const { root, box, text } = this.next();
    root.set('class', isCommitted ? 'cell is-committed' : 'cell');
    box.set('x', x).set('y', y).set('width', w).set('height', h).set('fill', getTermTint(term));
    const fontPx = Math.max(13, h / 2);
    text
      .set('x', x + w / 2)
      .set('y', y + h / 2 + fontPx * 0.35)
      .set('font-size', fontPx)
      .text(label);
  }
}
