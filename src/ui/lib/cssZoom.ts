/**
 * Geometry of elements that are scaled with CSS `zoom` (present mode, larger text). Pointer events use viewport pixels,
 * while the element's own layout uses pixels before zooming.
 */
import type { Point } from '../../scene/types';

/** The product of the `zoom` of an element and its ancestors. `currentCSSZoom` is missing in our oldest browsers. */
export function getCssZoom(element: Element | null): number {
  if (element === null) return 1;
  return (Number(getComputedStyle(element).zoom) || 1) * getCssZoom(element.parentElement);
}

/**
 * The bounding box in viewport pixels. WebKit, and Chromium before version 128, divide the result of
 * `getBoundingClientRect` by the zoom; the width of the box shows whether this browser does.
 */
export function getViewportRect(element: Element): DOMRect {
  const rect = element.getBoundingClientRect();
  const zoom = getCssZoom(element);
  if (zoom === 1 || !(element instanceof HTMLElement)) return rect;
  const { x, y, width, height } = rect;
  const { offsetWidth } = element;
  const isDivided = Math.abs(width - offsetWidth) < Math.abs(width - offsetWidth * zoom);
  return isDivided ? new DOMRect(x * zoom, y * zoom, width * zoom, height * zoom) : rect;
}

/** The pointer position relative to the element's top left corner, in the element's own pixels. */
export function getLocalPoint(
  element: Element,
  { clientX, clientY }: Pick<MouseEvent, 'clientX' | 'clientY'>,
): Point {
  const { left, top } = getViewportRect(element);
  const zoom = getCssZoom(element);
  return { x: (clientX - left) / zoom, y: (clientY - top) / zoom };
}
