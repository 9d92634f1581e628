/**
 * Geometry of elements that are scaled with CSS `zoom` (present mode, larger text). Pointer events use viewport pixels,
 * while the element's own layout uses pixels before zooming.
 */
import type { Point } from '../../drawing/types';

/** The product of the `zoom` of an element and its ancestors. `currentCSSZoom` is missing in our oldest browsers. */
export function getCssZoom(element: Element | null): number {
  if (element === null) return 1;
  return (Number(getComputedStyle(element).zoom) || 1) * getCssZoom(element.parentElement);
}

/**
 * The bounding box in viewport pixels. WebKit, and Chromium before version 128, divide the result of
 * `getBoundingClientRect` by the zoom; the width of the box shows whether this browser does.
 */
export function getZoomCorrectedBoundingRect(element: Element): DOMRect {
  const rect = element.getBoundingClientRect();
  const zoom = getCssZoom(element);
  if (zoom === 1 || !isRectDividedByZoom(element)) return rect;
  return new DOMRect(rect.x * zoom, rect.y * zoom, rect.width * zoom, rect.height * zoom);
}

/** SVG elements have no `offsetWidth` to compare with, so their nearest HTML ancestor decides. */
function isRectDividedByZoom(element: Element | null): boolean {
  if (element === null) return false;
  if (!(element instanceof HTMLElement)) return isRectDividedByZoom(element.parentElement);
  const { width } = element.getBoundingClientRect();
  const { offsetWidth } = element;
  return Math.abs(width - offsetWidth) < Math.abs(width - offsetWidth * getCssZoom(element));
}

/** The pointer position relative to the element's top left corner, in the element's own pixels. */
export function getPointerPositionInElement(
  element: Element,
  { clientX, clientY }: Pick<MouseEvent, 'clientX' | 'clientY'>,
): Point {
  const { left, top } = getZoomCorrectedBoundingRect(element);
  const zoom = getCssZoom(element);
  return { x: (clientX - left) / zoom, y: (clientY - top) / zoom };
}
