/**
 * Lets a component affect the layout around it. A `:has()` rule could do the same, but the browser
 * would then restyle much of the page whenever playback adds or removes an element.
 */
import { useInsertionEffect } from 'react';

const holderCounts = new Map<string, number>();

function countHolder(flag: string, change: number): void {
  const count = (holderCounts.get(flag) ?? 0) + change;
  holderCounts.set(flag, count);
  document.documentElement.toggleAttribute(`data-shows-${flag}`, count > 0);
}

/** Sets `data-shows-<flag>` on the root element while any mounted component has the flag on. */
export function useLayoutFlag(flag: string, isOn = true): void {
  // Insertion effects run before all layout effects, which therefore measure the new layout.
  useInsertionEffect(() => {
    if (!isOn) return undefined;
    countHolder(flag, 1);
    return () => countHolder(flag, -1);
  }, [flag, isOn]);
}
