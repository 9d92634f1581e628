/** Separate from the search, so that the CLI's help does not load it. */

export const DEFAULT_SEARCH_RUNS = 3000;
