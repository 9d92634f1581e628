/**
 * Ranked text search for the command palette and the scenario library. Matches whole words,
 * prefixes and words with a typo.
 */
import type { SearchResult } from 'minisearch';
import MiniSearch from 'minisearch';

/** The searchable text of an item. */
export interface SearchDocument {
  readonly title: string;
  /** Additional keywords, which rank lower than the title. */
  readonly more?: string;
  /** A value below 1 ranks the item after others that match equally well. */
  readonly weight?: number;
}

/** Typo tolerance and stemming do not apply to words shorter than this. */
const MIN_FUZZY_LENGTH = 4;

/** Maps `fence`, `fenced` and `fencing` to the same term. */
function stem(word: string): string {
  const lowercase = word.toLowerCase();
  return lowercase.length > MIN_FUZZY_LENGTH
    ? lowercase.replace(/(ing|ed|es|e|s)$/, '')
    : lowercase;
}

/** A fuzzy match counts as half a term. */
function countMatchedTerms({ terms, queryTerms }: SearchResult): number {
  return queryTerms.reduce(
    (sum, typed) => sum + (terms.some((term) => term.startsWith(typed)) ? 1 : 0.5),
    0,
  );
}

/**
 * Returns a search function over `items`. An empty query returns all items in order. If
 * `matchAllTerms` is false, items that match the most terms come first.
 */
export function createFuzzySearch<T>(
  items: readonly T[],
  toDocument: (item: T) => SearchDocument,
  matchAllTerms = true,
): (typed: string) => readonly T[] {
  const index = new MiniSearch<SearchDocument & { readonly id: number }>({
    fields: ['title', 'more'],
    processTerm: stem,
    searchOptions: {
      combineWith: matchAllTerms ? 'AND' : 'OR',
      // In the library, a match in the title outweighs any number of matches in the description.
      boost: { title: matchAllTerms ? 4 : 100 },
      prefix: true,
      fuzzy: (word) => (word.length >= MIN_FUZZY_LENGTH ? 0.25 : false),
      boostDocument: (id) => documents[Number(id)]?.weight ?? 1,
    },
  });
  const documents = items.map((item, id) => ({ ...toDocument(item), id }));
  index.addAll(documents);
  return (typed) => {
    if (typed.trim() === '') return items;
    const hits = index.search(typed);
    if (!matchAllTerms)
      hits.sort((a, b) => countMatchedTerms(b) - countMatchedTerms(a) || b.score - a.score);
    return hits.flatMap(({ id }) => items[Number(id)] ?? []);
  };
}
