/** Gives each term the same color wherever log entries are shown. */

/** The number of `--tint` colors in the theme. Any ten consecutive terms differ in color. */
const TINT_COUNT = 10;

/** A cell without a term, such as a snapshot, is gray. */
export const getTermTint = (term: number | null): string =>
  `var(--tint-${term === null ? 8 : ((term + TINT_COUNT - 1) % TINT_COUNT) + 1})`;
