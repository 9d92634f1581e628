/** Measures and compares boxes, in viewport coordinates. */
import type { Locator, Page } from 'playwright/test';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

export async function getBox(locator: Locator): Promise<Box> {
  const box = await locator.boundingBox();
  if (box === null) throw new Error(`${String(locator)} is not drawn`);
  return box;
}

export function getBoxes(locator: Locator): Promise<readonly Box[]> {
  return locator.evaluateAll((all) =>
    all.map((one) => {
      const { x, y, width, height } = one.getBoundingClientRect();
      return { x, y, width, height };
    }),
  );
}

export const getCenter = ({ x, y, width, height }: Box): Point => ({
  x: x + width / 2,
  y: y + height / 2,
});

export const getRight = ({ x, width }: Box): number => x + width;
export const getBottom = ({ y, height }: Box): number => y + height;

/** True if the boxes overlap by more than `tolerancePx` on both axes. */
export function areOverlapping(a: Box, b: Box, tolerancePx = 1): boolean {
  return (
    Math.min(getRight(a), getRight(b)) - Math.max(a.x, b.x) > tolerancePx &&
    Math.min(getBottom(a), getBottom(b)) - Math.max(a.y, b.y) > tolerancePx
  );
}

/** Returns the shortest distance from a box to another box or a point. It is 0 if they touch. */
export function getGap(a: Box, other: Box | Point): number {
  const b = { width: 0, height: 0, ...other };
  return Math.hypot(
    Math.max(b.x - getRight(a), 0, a.x - getRight(b)),
    Math.max(b.y - getBottom(a), 0, a.y - getBottom(b)),
  );
}

/** Returns how many pixels of the element's content are hidden by scrolling. */
export function getOverflow(locator: Locator): Promise<Point> {
  return locator.evaluate((one) => ({
    x: one.scrollWidth - one.clientWidth,
    y: one.scrollHeight - one.clientHeight,
  }));
}

export const getPageOverflow = (page: Page): Promise<Point> => getOverflow(page.locator('html'));

/** Waits until the page has reacted to a resize or a change of state, and has been painted. */
export function waitForPaint(page: Page): Promise<void> {
  return page.evaluate(async () => {
    for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
  });
}
