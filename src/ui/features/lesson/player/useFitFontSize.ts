/**
 * Picks the largest font size that fits an element, so that the back row of an audience can read
 * it.
 */
import type { RefObject } from 'react';
import { useLayoutEffect, useRef } from 'react';

/**
 * The largest font size to try, in rem. Text that does not fit at the minimum size scrolls, because
 * smaller text is unreadable from a distance.
 */
const MAX_REM = 2;
/** A larger font would leave too few words on a line. */
const MIN_LINE_EM = 10.6;
const MIN_REM = 1.125;
const STEP_REM = 0.0625;

/**
 * Attach the returned ref to a scrollable element. Change `contentKey` whenever its text changes.
 */
export function useFitFontSize(contentKey: string): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return;
    const fit = (): void => {
      for (let size = MAX_REM; size >= MIN_REM; size -= STEP_REM) {
        element.style.fontSize = `min(${size}rem, ${element.clientWidth / MIN_LINE_EM}px)`;
        if (element.scrollHeight <= element.clientHeight) return;
      }
    };
    fit();
    const observer = new ResizeObserver(fit);
    observer.observe(element);
    return () => observer.disconnect();
  }, [contentKey]);
  return ref;
}
