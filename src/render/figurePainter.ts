/** Paints the lines, tags and headings of a declared layout. */
import type { FigureLineMark, FigureMarks } from '../drawing/figureTypes';
import { distance, trimSegment, getPointBetween } from '../drawing/geometry';
import type { Point } from '../drawing/types';
import type { CachedSvgElement, SvgElementFactory } from './cachedSvgElements';
import { SvgElementPool, appendSvgChild } from './cachedSvgElements';
import { buildArrowheadPath, buildCirclePath, formatPoint } from './stageSvgPaths';
import { TextMarkPainter } from './textMarkPainter';
import { WATCH_PARTS, buildEyePath } from './watchArrowPainter';

const HEAD_SIZE = 13;
const EYE_SIZE = 14;
const DOT_RADIUS = 4;

function buildLinePath(points: readonly Point[], cornerRadius = Infinity): string {
  const last = points.length - 1;
  const parts = points.map((at, index) => {
    if (index === 0 || index === last) return `${index === 0 ? 'M' : 'L'}${formatPoint(at)}`;
    // Two corners share the segment between them.
    const toward = (other: number): string => {
      const to = points[other] as Point;
      const share = Math.min(other % last === 0 ? 1 : 0.5, cornerRadius / (distance(at, to) || 1));
      return formatPoint(getPointBetween(at, to, share));
    };
    return `L${toward(index - 1)}Q${formatPoint(at)} ${toward(index + 1)}`;
  });
  return parts.join('');
}

/** Returns a path for each of `WATCH_PARTS`. */
function buildPaths({ points, cornerRadius, end, eye }: FigureLineMark): readonly string[] {
  const [before, tip] = points.slice(-2) as [Point, Point];
  const neck = end === 'arrow' ? trimSegment(before, tip, HEAD_SIZE / 2)[1] : tip;
  return [
    buildLinePath(points.with(-1, neck), cornerRadius),
    eye ? buildEyePath(eye, EYE_SIZE) : '',
    (end === 'arrow' ? buildArrowheadPath(before, tip, HEAD_SIZE) : '') +
      (end === 'dot' ? buildCirclePath(tip, DOT_RADIUS) : '') +
      (eye ? buildCirclePath(eye, DOT_RADIUS) : ''),
  ];
}

export class FigurePainter {
  private readonly lines: SvgElementPool<{ root: CachedSvgElement; parts: CachedSvgElement[] }>;
  private readonly tags: SvgElementPool<{ root: CachedSvgElement }>;
  private readonly texts: TextMarkPainter;
  private painted: FigureMarks | undefined;

  constructor(make: SvgElementFactory, parent: CachedSvgElement) {
    const [lines, tags] = [appendSvgChild(make, parent, 'g'), appendSvgChild(make, parent, 'g')];
    this.lines = new SvgElementPool(() => {
      const root = appendSvgChild(make, lines, 'g');
      const parts = WATCH_PARTS.map((part) => appendSvgChild(make, root, 'path', `watch-${part}`));
      return { root, parts };
    });
    this.tags = new SvgElementPool(() => ({
      root: appendSvgChild(make, tags, 'rect', 'figure-tag'),
    }));
    this.texts = new TextMarkPainter(make, parent);
  }

  paint(figures: FigureMarks | undefined): void {
    if (figures === this.painted) return;
    this.painted = figures;
    const { lines = [], tags = [], texts = [] } = figures ?? {};
    const pools = [this.lines, this.tags, this.texts];
    for (const pool of pools) pool.begin();
    for (const line of lines) {
      const { root, parts } = this.lines.next();
      root.set('class', `figure-line is-${line.tone}${line.isDashed ? ' is-dashed' : ''}`);
      buildPaths(line).forEach((path, index) => parts[index]?.set('d', path));
    }
    for (const { box, text } of tags) {
      this.tags
        .next()
        .root.setBox(box)
        .set('rx', box.h / 3);
      this.texts.add(text);
    }
    for (const text of texts) this.texts.add(text);
    for (const pool of pools) pool.end();
  }
}
