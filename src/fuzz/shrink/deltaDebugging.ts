/** Delta debugging (Zeller and Hildebrandt, 2002) for a list. */

/**
 * Removes ever smaller chunks of a list, for as long as `stillFails` accepts the rest. Each
 * accepted list is final: it is never tested again.
 */
export function minimizeList<T>(
  list: readonly T[],
  stillFails: (rest: readonly T[]) => boolean,
): readonly T[] {
  let kept = list;
  for (let size = kept.length; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    // From the end, because removing a late command leaves more of the run unchanged.
    for (let end = kept.length; end > 0; end -= size) {
      const rest = [...kept.slice(0, Math.max(0, end - size)), ...kept.slice(end)];
      if (stillFails(rest)) kept = rest;
    }
  }
  return kept;
}
