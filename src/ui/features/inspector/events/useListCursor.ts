/**
 * A keyboard cursor for a virtualized list. The playhead's row is kept visible until the user
 * scrolls away, and again once they scroll back to it.
 */
import type { KeyboardEvent, RefObject } from 'react';
import { useLayoutEffect, useRef, useState } from 'react';
import type { VirtualRows } from './useVirtualRows';
import { computeVirtualRows, useVirtualRows } from './useVirtualRows';

export interface ListCursor {
  readonly scroller: RefObject<HTMLDivElement | null>;
  readonly lines: VirtualRows;
  /** The row that Enter activates, or -1 if there is none. */
  readonly activeRow: number;
  /** False if the user has scrolled away from the playhead's row. */
  readonly isFollowing: boolean;
  readonly onScroll: () => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
  /** Moves the cursor back to the playhead's row and resumes following it. */
  readonly follow: () => void;
  readonly choose: (line: number) => void;
}

interface Cursor {
  readonly line: number;
  /** The list that this cursor belongs to. */
  readonly list: object;
}

/**
 * Tracks the keyboard cursor of a list, and resets it when `list` is a different object. `current`
 * is the row at the playhead.
 */
export function useListCursor(
  list: { readonly count: number },
  linePx: number,
  current: number,
  onChoose: (line: number) => void,
): ListCursor {
  const { count } = list;
  const scroller = useRef<HTMLDivElement>(null);
  const lines = useVirtualRows(scroller, count, linePx);
  const [cursor, setCursor] = useState<Cursor | null>(null);
  const [follows, setFollows] = useState(true);
  /** The last programmatic scroll position. Any other position means that the user scrolled. */
  const scrolledTo = useRef(-1);
  const here = Math.min(cursor !== null && cursor.list === list ? cursor.line : current, count - 1);

  const getVisibleRows = (element: HTMLElement): VirtualRows =>
    computeVirtualRows(count, linePx, element.scrollTop, element.clientHeight);
  const scrollToRow = (line: number): void => {
    const element = scroller.current;
    const to = element === null || line < 0 ? null : getVisibleRows(element).scrollFor(line);
    if (element === null || to === null) return;
    element.scrollTop = to;
    scrolledTo.current = element.scrollTop;
  };
  useLayoutEffect(() => {
    if (follows) scrollToRow(current);
  });
  const choose = (line: number): void => {
    if (line < 0 || line >= count) return;
    setCursor(null);
    setFollows(true);
    onChoose(line);
  };
  return {
    scroller,
    lines,
    activeRow: here,
    isFollowing: follows,
    choose,
    follow: () => {
      setCursor(null);
      setFollows(true);
    },
    onScroll: () => {
      const element = scroller.current;
      if (element === null || Math.abs(element.scrollTop - scrolledTo.current) < 1) return;
      scrolledTo.current = -1;
      const { first, last } = getVisibleRows(element);
      setFollows(current >= first - 1 && current <= last + 1);
    },
    onKeyDown: (event) => {
      if (event.key === 'Enter') {
        event.preventDefault();
        return choose(here);
      }
      const page = Math.max(1, lines.last - lines.first);
      const target = getTargetRow(event.key, here, count, page);
      if (target === null) return;
      event.preventDefault();
      setCursor({ line: target, list });
      setFollows(target === current);
      scrollToRow(target);
    },
  };
}

/** Returns null for keys that do not move the cursor. */
function getTargetRow(key: string, here: number, count: number, page: number): number | null {
  const targets: { readonly [key: string]: number } = {
    ArrowDown: here + 1,
    ArrowUp: here - 1,
    PageDown: here + page,
    PageUp: here - page,
    Home: 0,
    End: count - 1,
  };
  const target = targets[key];
  return target === undefined ? null : Math.max(0, Math.min(count - 1, target));
}
