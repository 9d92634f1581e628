/** Text for the last row: as large as it fits into its place. */
import type { RefObject } from 'react';
import { useLayoutEffect, useRef } from 'react';

/** rem. Below the least nobody reads it from afar: then it is pushed by hand. */
const MOST = 2;
const LEAST = 1.125;
const STEP = 0.0625;

/** For an element that scrolls; `what` changes with its text. */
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
