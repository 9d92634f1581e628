/**
 * Ranked text search for the command palette and the scenario library. Matches whole words,
 * prefixes and words with a typo.
 */
import type { SearchResult } from 'minisearch';
import MiniSearch from 'minisearch';

/** The searchable text of an item. */
export interface Findable {
  readonly title: string;
  /** Additional keywords, which rank lower than the title. */
  readonly more?: string;
  /** A value below 1 ranks the item after others that match equally well. */
  readonly weight?: number;
}

/** Typo tolerance and stemming do not apply to words shorter than this. */
const LONG = 4;

/** Maps `fence`, `fenced` and `fencing` to the same term. */
function stem(word: string): string {
  const plain = word.toLowerCase();
  return plain.length > LONG ? plain.replace(/(ing|ed|es|e|s)$/, '') : plain;
}

/** A fuzzy match counts as half a term. */
function found({ terms, queryTerms }: SearchResult): number {
  return queryTerms.reduce(
    (sum, typed) => sum + (terms.some((term) => term.startsWith(typed)) ? 1 : 0.5),
    0,
  );
}

/**
 * Returns a search function over `items`. An empty query returns all items in order. If
 * `matchAllTerms` is false, items that match the most terms come first.
 */
export function finder<T>(
  lines: readonly T[],
  read: (line: T) => Findable,
  every = true,
): (typed: string) => readonly T[] {
  const index = new MiniSearch<Findable & { readonly id: number }>({
    fields: ['title', 'more'],
    processTerm: stem,
    searchOptions: {
      combineWith: every ? 'AND' : 'OR',
      // In the library, a match in the title outweighs any number of matches in the description.
      boost: { title: every ? 4 : 100 },
      prefix: true,
      fuzzy: (word) => (word.length >= LONG ? 0.25 : false),
      boostDocument: (id) => all[Number(id)]?.weight ?? 1,
    },
  });
  const all = lines.map((line, id) => ({ ...read(line), id }));
  index.addAll(all);
  return (typed) => {
    if (typed.trim() === '') return lines;
    const hits = index.search(typed);
    if (!every) hits.sort((a, b) => found(b) - found(a) || b.score - a.score);
    return hits.flatMap(({ id }) => lines[Number(id)] ?? []);
  };
}
