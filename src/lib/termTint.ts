/** Gives each term the same color wherever log entries are shown. */

/** The number of `--tint` colors in the theme. Any ten consecutive terms differ in color. */
const TINT_COUNT = 10;

export const getTermTint = (term: number): string =>
  `var(--tint-${((term + TINT_COUNT - 1) % TINT_COUNT) + 1})`;
