/** Paints watch arrows. Arrows of one style share their SVG paths. */
import { trimSegment } from '../drawing/geometry';
import type { ConnectionLineMark, Point, StageScene } from '../drawing/types';
import { getEyeCenter, getEyeSize } from '../drawing/network/watchArrows';
import type { CachedSvgElement, SvgElementFactory } from './cachedSvgElements';
import { appendSvgChild, roundToTenth } from './cachedSvgElements';
import { buildArrowheadPath, buildCirclePath, formatPoint } from './stageSvgPaths';

export const WATCH_CLASSES = {
  watch: 'watch-arrow',
  watchSilent: 'watch-arrow is-silent',
  watchPaused: 'watch-arrow is-paused',
} as const;
export const WATCH_PARTS = ['line', 'eye', 'solid'] as const;

/** An arrow that is too short for an eye of this size has none. */
const MIN_EYE_SIZE = 8;

export function buildEyePath({ x, y }: Point, size: number): string {
  const half = roundToTenth(size);
  const lid = roundToTenth(size * 1.2);
  return `M${formatPoint({ x: x - half, y })}q${half} ${-lid} ${2 * half} 0q${-half} ${lid} ${-2 * half} 0Z`;
}

/** `solid` is the arrowhead and the pupil. */
export function buildWatchPaths(
  { start, bend, end }: Pick<ConnectionLineMark, 'start' | 'bend' | 'end'>,
  eyeSize: number,
  headSize: number,
): Record<(typeof WATCH_PARTS)[number], string> {
  const middle = getEyeCenter({ start, bend, end });
  const [, neck] = trimSegment(bend, end, headSize / 2);
  const hasEye = eyeSize >= MIN_EYE_SIZE;
  return {
    line: `M${formatPoint(start)}Q${formatPoint(bend)} ${formatPoint(neck)}`,
    eye: hasEye ? buildEyePath(middle, eyeSize) : '',
    solid:
      buildArrowheadPath(bend, end, headSize) +
      (hasEye ? buildCirclePath(middle, eyeSize * 0.3) : ''),
  };
}

export class WatchArrowPainter {
  private readonly styles: readonly (readonly [string, readonly CachedSvgElement[]])[];

  constructor(make: SvgElementFactory, parent: CachedSvgElement) {
    this.styles = Object.entries(WATCH_CLASSES).map(([kind, className]) => {
      const group = appendSvgChild(make, parent, 'g', className);
      return [
        kind,
        WATCH_PARTS.map((part) => appendSvgChild(make, group, 'path', `watch-${part}`)),
      ];
    });
  }

  paint({ ties, detail }: StageScene): void {
    for (const [kind, elements] of this.styles) {
      const arrows = ties
        .filter((tie) => tie.kind === kind)
        .map((tie) => {
          const size = getEyeSize(tie);
          return buildWatchPaths(tie, detail === 'dots' ? 0 : size, Math.max(7, size));
        });
      WATCH_PARTS.forEach((part, at) =>
        elements[at]?.set('d', arrows.map((paths) => paths[part]).join('')),
      );
    }
  }
}
