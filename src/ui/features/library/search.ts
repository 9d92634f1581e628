/**
 * Keyword search for the library. Naming an algorithm or workload restricts the results to its
 * scenarios.
 */
import { finder } from '../../lib/find';

export interface Findable {
  readonly title: string;
  /** Additional searchable text. */
  readonly more: string;
  /** Names of the algorithm and workload that the item demonstrates. */
  readonly shelves: readonly string[];
}

/** Lets `Kubernetes` match `Kubernetes Lease`, and `payment` match `Payments`. */
const nameOf = (word: string): string => (word.split(' ')[0] ?? '').toLowerCase().replace(/s$/, '');

/** Returns a search function that lists the best matches first. */
export function librarySearch<T>(
  lines: readonly T[],
  read: (line: T) => Findable,
): (typed: string) => readonly T[] {
  const find = finder(lines, read, false);
  const shelvesOf = new Map(lines.map((line) => [line, read(line).shelves.map(nameOf)]));
  const names = new Set([...shelvesOf.values()].flat());
  return (typed) => {
    // A single letter would match everything.
    const words = typed.split(/\s+/).filter((word) => word.length > 1);
    const named = words.map(nameOf).filter((word) => names.has(word));
    if (named.length === 0) return find(words.join(' '));
    const chosen = lines.filter((line) =>
      shelvesOf.get(line)?.some((shelf) => named.includes(shelf)),
    );
    const rest = words.filter((word) => !named.includes(nameOf(word)));
    return [
      ...new Set([...find(rest.join(' ')).filter((line) => chosen.includes(line)), ...chosen]),
    ];
  };
}
