/** Long work on the page is done a little at a time, so that the page answers meanwhile. */

/** Wall ms at a time. */
const SLICE_MS = 12;

/**
 * Calls `goOn` until it says that it is done. `isWanted` is asked between the slices and at the end. Gives false if
 * nobody wants it any more.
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
