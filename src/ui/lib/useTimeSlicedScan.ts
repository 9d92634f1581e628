/** Runs a long scan in time slices, so that the page stays responsive. */
import { useEffect, useState } from 'react';

/**
 * Wall-clock budget per slice. The first slice runs during render and usually covers a short run.
 */
const SLICE_MS = 8;
/** Minimum time between renders while the scan is in progress. */
const RERENDER_INTERVAL_MS = 120;

interface Scanner {
  /** Continues the scan while `hasTime` returns true. Returns true once nothing is left. */
  scan(hasTime: () => boolean): boolean;
}

function createTimeBudget(ms: number): () => boolean {
  const end = performance.now() + ms;
  return () => performance.now() < end;
}

/** Returns true once the scan is complete, and re-renders the component as it progresses. */
export function useTimeSlicedScan(scanner: Scanner): boolean {
  const [, rerender] = useState(0);
  const done = scanner.scan(createTimeBudget(SLICE_MS));
  useEffect(() => {
    if (done) return undefined;
    let timer = 0;
    let renderedAt = performance.now();
    const scanSlice = (): void => {
      const isDone = scanner.scan(createTimeBudget(SLICE_MS));
      const now = performance.now();
      if (isDone || now - renderedAt >= RERENDER_INTERVAL_MS) {
        renderedAt = now;
        rerender((count) => count + 1);
      }
      if (!isDone) timer = window.setTimeout(scanSlice);
    };
    timer = window.setTimeout(scanSlice);
    return () => window.clearTimeout(timer);
  }, [scanner, done]);
  return done;
}
