/** A dot for every run: dots of about the same value stand on each other. Pure. */
import { ascending } from 'd3';

export interface Dot {
  /** Which of the values. */
  readonly index: number;
  readonly x: number;
  readonly y: number;
}

export interface Dots {
  readonly radius: number;
  /** By value, the smallest first; of one stack from the bottom up. */
  readonly dots: readonly Dot[];
}

const LARGEST_PX = 10;
const SMALLEST_PX = 2;

/** How many stand in each stack. */
function heights(places: readonly number[], size: number): readonly number[] {
  const counts: number[] = [];
  for (const x of places) {
    const stack = Math.floor(x / size);
    counts[stack] = (counts[stack] ?? 0) + 1;
  }
  return counts.filter((count) => count !== undefined);
}

/**
 * As large as the tallest stack allows; where even the smallest dots are too many, they overlap. `x`: the place of a
 * value, px from the left.
 */
export function stackDots(
  values: readonly number[],
  x: (value: number, index: number) => number,
  heightPx: number,
): Dots {
  const sorted = values
    .map((value, index) => ({ value, index }))
    .sort((a, b) => ascending(a.value, b.value));
  const places = sorted.map(({ value, index }) => x(value, index));
  let size = LARGEST_PX;
  while (size > SMALLEST_PX && Math.max(0, ...heights(places, size)) * size > heightPx) size--;
  const tallest = Math.max(1, ...heights(places, size));
  const stepPx = Math.min(size, heightPx / tallest);
  const counts = new Map<number, number>();
  return {
    radius: size / 2,
    dots: sorted.map(({ index }, at) => {
      const stack = Math.floor((places[at] ?? 0) / size);
      const below = counts.get(stack) ?? 0;
      counts.set(stack, below + 1);
      return { index, x: (stack + 0.5) * size, y: heightPx - (below + 0.5) * stepPx };
    }),
  };
}

/** The dot that is nearest to a place, by its number in the list; -1: there is none. */
export function nearestDot({ dots }: Dots, x: number, y: number): number {
  let best = -1;
  let least = Infinity;
  dots.forEach((dot, at) => {
    const away = Math.hypot(dot.x - x, dot.y - y);
    if (away >= least) return;
    least = away;
    best = at;
  });
  return best;
}
