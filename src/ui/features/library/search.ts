/**
 * Keyword search for the library. Naming an algorithm or workload restricts the results to its
 * scenarios.
 */
import { createFuzzySearch } from '../../lib/fuzzySearch';

export interface SearchableItem {
  readonly title: string;
  /** Additional searchable text. */
  readonly more: string;
  /** Names of the algorithm and workload that the item demonstrates. */
  readonly shelves: readonly string[];
}

/** Lets `Kubernetes` match `Kubernetes Lease`, and `payment` match `Payments`. */
const normalizeName = (word: string): string =>
  (word.split(' ')[0] ?? '').toLowerCase().replace(/s$/, '');

/** Returns a search function that lists the best matches first. */
export function createLibrarySearch<T>(
  items: readonly T[],
  read: (item: T) => SearchableItem,
): (query: string) => readonly T[] {
  const find = createFuzzySearch(items, read, false);
  const namesByItem = new Map(items.map((item) => [item, read(item).shelves.map(normalizeName)]));
  const names = new Set([...namesByItem.values()].flat());
  return (query) => {
    // A single letter would match everything.
    const words = query.split(/\s+/).filter((word) => word.length > 1);
    const named = words.map(normalizeName).filter((word) => names.has(word));
    if (named.length === 0) return find(words.join(' '));
    const chosen = items.filter((item) =>
      namesByItem.get(item)?.some((shelf) => named.includes(shelf)),
    );
    const rest = words.filter((word) => !named.includes(normalizeName(word)));
    return [
      ...new Set([...find(rest.join(' ')).filter((item) => chosen.includes(item)), ...chosen]),
    ];
  };
}
