/** Finds what the library offers by words: the name of an algorithm or a use chooses its scenarios. Pure. */
import { finder } from '../../lib/find';

export interface Findable {
  readonly title: string;
  /** What it is found by too. */
  readonly more: string;
  /** Names of the algorithm and the use that it shows. */
  readonly shelves: readonly string[];
}

/** `Kubernetes` is enough for `Kubernetes Lease`, and `payment` for `Payments`. */
const nameOf = (word: string): string => (word.split(' ')[0] ?? '').toLowerCase().replace(/s$/, '');

/** Looks through `lines`, the best first. */
export function librarySearch<T>(
  lines: readonly T[],
  read: (line: T) => Findable,
): (typed: string) => readonly T[] {
  const find = finder(lines, read, false);
  const shelvesOf = new Map(lines.map((line) => [line, read(line).shelves.map(nameOf)]));
  const names = new Set([...shelvesOf.values()].flat());
  return (typed) => {
    // A single letter stands in every text.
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
