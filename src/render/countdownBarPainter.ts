/** Paints countdown bars with their values. */
import type { Box, CountdownLayout, CountdownMark } from '../drawing/types';
import type { CachedSvgElement, SvgElementFactory } from './cachedSvgElements';
import { SvgElementPool, appendSvgChild } from './cachedSvgElements';
import { formatPoint } from './stageSvgPaths';

type BarElements = Readonly<
  Record<'root' | 'track' | 'fill' | 'hatch' | 'value', CachedSvgElement>
>;

const STRIPE_SPACING = 7;

export function buildBarHatchPath({ x, y, w, h }: Box): string {
  let path = '';
  for (let at = 4; at + h / 2 <= w - 4; at += STRIPE_SPACING)
    path += `M${formatPoint({ x: x + at, y: y + h - 1.5 })}l${h / 2} ${3 - h}`;
  return path;
}

export class CountdownBarPainter extends SvgElementPool<BarElements> {
  constructor(make: SvgElementFactory, parent: CachedSvgElement) {
    super(() => {
      const root = appendSvgChild(make, parent, 'g');
      return {
        root,
        track: appendSvgChild(make, root, 'rect', 'countdown-track'),
        fill: appendSvgChild(make, root, 'rect', 'countdown-fill'),
        hatch: appendSvgChild(make, root, 'path', 'countdown-hatch'),
        value: appendSvgChild(make, root, 'text', 'countdown-value'),
      };
    });
  }

  add(mark: CountdownMark, { track: box, valueAt, fontPx }: CountdownLayout): void {
    const { root, track, fill, hatch, value } = this.next();
    const left = { ...box, w: Math.max(2 * Math.sign(mark.share), box.w * mark.share) };
    root.set('class', mark.isLow ? 'countdown-bar is-low' : 'countdown-bar');
    track.setBox(box).set('rx', box.h / 2);
    fill.setBox(left).set('rx', box.h / 2);
    hatch.set('d', mark.isUngranted ? buildBarHatchPath(left) : '');
    value.show(valueAt !== null);
    if (valueAt) value.setLine(mark.value, valueAt.x, valueAt.y, fontPx);
  }
}
