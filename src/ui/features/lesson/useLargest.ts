/**
 * Picks the largest font size that fits an element, so that the back row of an audience can read
 * it.
 */
import type { RefObject } from 'react';
import { useLayoutEffect, useRef } from 'react';

/** Text below the minimum size is unreadable from a distance, so longer text scrolls instead. */
const MOST = 2;
const LEAST = 1.125;
const STEP = 0.0625;

/**
 * Attach the returned ref to a scrollable element. Change `contentKey` whenever its text changes.
 */
export function useLargest(what: string): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return;
    const fit = (): void => {
      for (let size = MOST; size >= LEAST; size -= STEP) {
        element.style.fontSize = `${size}rem`;
        if (element.scrollHeight <= element.clientHeight) return;
      }
    };
    fit();
    const watch = new ResizeObserver(fit);
    watch.observe(element);
    return () => watch.disconnect();
  }, [what]);
  return ref;
}
