/** Splits long work on the main thread into short slices, so that the page stays responsive. */

/** Wall-clock duration of one slice. */
const SLICE_MS = 12;

/**
 * Calls `step` until it returns true. Checks `isStillNeeded` between slices and at the end, and
 * resolves to false if the work was canceled.
 */
export async function inSlices(
  goOn: () => boolean,
  isWanted: () => boolean = () => true,
): Promise<boolean> {
  for (;;) {
    const fromMs = performance.now();
    while (performance.now() - fromMs < SLICE_MS) if (goOn()) return isWanted();
    await new Promise((next) => setTimeout(next, 0));
    if (!isWanted()) return false;
  }
}
