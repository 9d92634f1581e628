/** Gives each term the same color wherever log entries are shown. */
import type { CSSProperties } from 'react';

/** The number of `--tint` colors in the theme. Any ten consecutive terms differ in color. */
const TINT_COUNT = 10;

/** Returns a style that sets the `--tint` variable to the term's color. */
export function getTermTintStyle(term: number): CSSProperties {
  return { '--tint': `var(--tint-${((term + TINT_COUNT - 1) % TINT_COUNT) + 1})` } as CSSProperties;
}
