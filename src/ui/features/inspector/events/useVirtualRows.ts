/**
 * Virtualizes a list of fixed-height rows. If the list is too tall for a browser, its scroll range
 * is compressed while the rows keep their size.
 */
import type { RefObject } from 'react';
import { useCallback, useEffect, useState } from 'react';

/** Browsers limit element heights to somewhat more than 17 million px. */
const MAX_HEIGHT_PX = 8_000_000;
const OVERSCAN_ROWS = 6;

export interface PositionedRow {
  readonly line: number;
  /** Offset from the top of the list element. */
  readonly topPx: number;
}

export interface VirtualRows {
  readonly heightPx: number;
  readonly placed: readonly PositionedRow[];
  /** The first and last fully visible rows. */
  readonly first: number;
  readonly last: number;
  /** Returns the scroll position that reveals this row, or null if it is already visible. */
  scrollFor(line: number): number | null;
}

export function computeVirtualRows(
  count: number,
  linePx: number,
  scrollPx: number,
  viewPx: number,
): VirtualRows {
  const totalPx = count * linePx;
  const heightPx = Math.min(totalPx, MAX_HEIGHT_PX);
  const scrollRangePx = Math.max(1, heightPx - viewPx);
  const ratio = Math.max(1, totalPx - viewPx) / scrollRangePx;
  const isCompressed = totalPx > MAX_HEIGHT_PX;
  const atPx = isCompressed ? Math.min(scrollPx, scrollRangePx) * ratio : scrollPx;
  const from = Math.max(0, Math.floor(atPx / linePx) - OVERSCAN_ROWS);
  const to = Math.min(count, Math.ceil((atPx + viewPx) / linePx) + OVERSCAN_ROWS);
  const placed: PositionedRow[] = [];
  for (let line = from; line < to; line++) {
    placed.push({ line, topPx: line * linePx - (isCompressed ? atPx - scrollPx : 0) });
  }
  const first = Math.ceil(atPx / linePx);
  const last = Math.floor((atPx + viewPx) / linePx) - 1;
  return {
    heightPx,
    placed,
    first,
    last,
    scrollFor: (line) => {
      if (viewPx === 0 || (line >= first && line <= last)) return null;
      // Scroll to an adjacent row by one row. Place a distant row about a third of the way down, so
      // that the preceding events are visible.
      const isNear = line === first - 1 || line === last + 1;
      const targetPx =
        line < first
          ? (line - (isNear ? 0 : Math.floor(viewPx / linePx / 3))) * linePx
          : (line + 1) * linePx - (isNear ? viewPx : Math.floor(viewPx * 0.6));
      return Math.max(0, isCompressed ? targetPx / ratio : targetPx);
    },
  };
}

/** Recomputes the visible rows when the element scrolls or is resized. */
export function useVirtualRows(
  scroller: RefObject<HTMLElement | null>,
  count: number,
  linePx: number,
): VirtualRows {
  const [viewport, setViewport] = useState({ scrollPx: 0, viewPx: 0 });
  const measure = useCallback(() => {
    const element = scroller.current;
    if (element === null) return;
    const { scrollTop: scrollPx, clientHeight: viewPx } = element;
    setViewport((old) =>
      old.scrollPx === scrollPx && old.viewPx === viewPx ? old : { scrollPx, viewPx },
    );
  }, [scroller]);
  useEffect(() => {
    const element = scroller.current;
    if (element === null) return undefined;
    measure();
    const size = new ResizeObserver(measure);
    size.observe(element);
    element.addEventListener('scroll', measure, { passive: true });
    return () => {
      size.disconnect();
      element.removeEventListener('scroll', measure);
    };
  }, [scroller, measure]);
  return computeVirtualRows(count, linePx, viewport.scrollPx, viewport.viewPx);
}
