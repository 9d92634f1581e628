/** Paints lines of text that belong to no node. */
import type { TextMark } from '../drawing/types';
import type { CachedSvgElement, SvgElementFactory } from './cachedSvgElements';
import { SvgElementPool, appendSvgChild } from './cachedSvgElements';

export class TextMarkPainter extends SvgElementPool<{ readonly root: CachedSvgElement }> {
  constructor(make: SvgElementFactory, parent: CachedSvgElement) {
    super(() => ({ root: appendSvgChild(make, parent, 'text') }));
  }

  add(
    { text, x, y, fontPx, isBold, tone, align = 'start' }: TextMark,
    state = tone ? `is-${tone}` : '',
  ): void {
    this.next()
      .root.set('class', `stage-text${isBold ? ' is-bold' : ''} ${state}`)
      .set('text-anchor', align)
      .setLine(text, x, y, fontPx);
  }
}
