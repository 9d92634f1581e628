/** Lays out a dot plot, in which dots with similar values are stacked. */
import { ascending } from 'd3';

export interface DotPlotDot {
  /** Index into the input values. */
  readonly index: number;
  readonly x: number;
  readonly y: number;
}

export interface DotPlotLayout {
  readonly radius: number;
  /** The height that each dot adds to its stack. */
  readonly stepPx: number;
  /** Sorted by ascending value, and from bottom to top within a stack. */
  readonly dots: readonly DotPlotDot[];
}

const MAX_DOT_PX = 10;
const MIN_DOT_PX = 2;

function getStackHeights(positions: readonly number[], size: number): readonly number[] {
  const counts: number[] = [];
  for (const x of positions) {
    const stack = Math.floor(x / size);
    counts[stack] = (counts[stack] ?? 0) + 1;
  }
  return counts.filter((count) => count !== undefined);
}

/**
 * Makes the dots as large as the tallest stack allows. If even the smallest dots do not fit, they
 * overlap. `x` maps a value to px from the left.
 */
export function layoutDotPlot(
  values: readonly number[],
  x: (value: number, index: number) => number,
  heightPx: number,
): DotPlotLayout {
  const sorted = values
    .map((value, index) => ({ value, index }))
    .sort((a, b) => ascending(a.value, b.value));
  const positions = sorted.map(({ value, index }) => x(value, index));
  let size = MAX_DOT_PX;
  while (size > MIN_DOT_PX && Math.max(0, ...getStackHeights(positions, size)) * size > heightPx)
    size--;
  const tallest = Math.max(1, ...getStackHeights(positions, size));
  const stepPx = Math.min(size, heightPx / tallest);
  const counts = new Map<number, number>();
  return {
    // A single thin stack would hide behind the median's line.
    radius: (new Set(positions).size === 1 ? MAX_DOT_PX : size) / 2,
    stepPx,
    dots: sorted.map(({ index }, at) => {
      const stack = Math.floor((positions[at] ?? 0) / size);
      const below = counts.get(stack) ?? 0;
      counts.set(stack, below + 1);
      return { index, x: (stack + 0.5) * size, y: heightPx - (below + 0.5) * stepPx };
    }),
  };
}

/** Returns an index into `dots`, or -1 if there are none. */
export function findNearestDot({ dots }: DotPlotLayout, x: number, y: number): number {
  let best = -1;
  let bestDistance = Infinity;
  dots.forEach((dot, at) => {
    const distance = Math.hypot(dot.x - x, dot.y - y);
    if (distance >= bestDistance) return;
    bestDistance = distance;
    best = at;
  });
  return best;
}

/** Draws all dots as one path, to avoid thousands of DOM elements. */
export function buildDotsPath(
  dots: readonly { readonly x: number; readonly y: number }[],
  radius: number,
): string {
  const r = Math.max(0.75, radius - 0.5);
  return dots
    .map(({ x, y }) => `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`)
    .join('');
}
