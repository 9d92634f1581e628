/** Tests that every run gets a dot that is inside the plot and can be clicked. */
import { expect, it } from 'vitest';
import { findNearestDot, layoutDotPlot } from './dotPlotLayout';

const half = (value: number): number => value / 2;

it('gives every value one dot, in ascending order and within the plot', () => {
  const values = Array.from({ length: 1000 }, (_, index) => (index * 37) % 600);
  const { dots, radius } = layoutDotPlot(values, half, 120);
  expect(new Set(dots.map(({ index }) => index)).size).toBe(1000);
  const inOrder = dots.map(({ index }) => values[index] ?? NaN);
  expect(inOrder).toEqual([...inOrder].sort((a, b) => a - b));
  for (const { x, y } of dots) {
    expect(Math.abs(y - 60)).toBeLessThanOrEqual(60);
    expect(x).toBeLessThanOrEqual(300 + 2 * radius);
  }
});

it('uses large dots for few values and overlaps many equal ones', () => {
  expect(layoutDotPlot([1, 2, 3], half, 100).radius).toBe(5);
  const equal = Array.from({ length: 5000 }, () => 7);
  expect(layoutDotPlot(equal, half, 100).radius, 'a single stack').toBe(5);
  const crowd = layoutDotPlot([...equal, 90], half, 100);
  expect(crowd.radius).toBe(1);
  expect(Math.min(...crowd.dots.map(({ y }) => y))).toBeGreaterThan(0);
});

it('finds the nearest dot', () => {
  const dots = layoutDotPlot([10, 200, 200], half, 100);
  expect(dots.dots[findNearestDot(dots, 0, 100)]?.index).toBe(0);
  expect(dots.dots[findNearestDot(dots, 100, 0)]?.index).toBe(2);
  expect(findNearestDot(layoutDotPlot([], half, 100), 1, 1)).toBe(-1);
});
