/**
 * Finds lines by what was typed, the best first: for the palette and the library. A word is found as a word, as the
 * beginning of one, or with a letter wrong. Pure.
 */
import type { SearchResult } from 'minisearch';
import MiniSearch from 'minisearch';

/** What a line is found by. */
export interface Findable {
  readonly title: string;
  /** Words that find it too, but say less. */
  readonly more?: string;
  /** Below 1: stands behind others that fit as well. */
  readonly weight?: number;
}

/** From this length on a word may have a letter wrong, and an ending more or less. */
const LONG = 4;

/** `fence`, `fenced` and `fencing` are one word. */
function stem(word: string): string {
  const plain = word.toLowerCase();
  return plain.length > LONG ? plain.replace(/(ing|ed|es|e|s)$/, '') : plain;
}

/** How many of the words that were typed are found; with a letter wrong each counts half. */
function found({ terms, queryTerms }: SearchResult): number {
  return queryTerms.reduce(
    (sum, typed) => sum + (terms.some((term) => term.startsWith(typed)) ? 1 : 0.5),
    0,
  );
}

/**
 * Looks through `lines`. Nothing typed: all, as they are. `every`: each word must be found, as in a command; else those
 * lines stand first in which most are.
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
      // The title of a scenario says more than any number of words about it.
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
