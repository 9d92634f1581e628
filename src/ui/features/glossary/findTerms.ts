/** Finds glossary terms in text, using the word forms listed for each term. */

/** A segment of text. `id` is the glossary ID, or null for plain text. */
export interface Piece {
  readonly text: string;
  readonly id: string | null;
}

/** Maps each term ID to the word forms that match it. */
export type Forms = ReadonlyMap<string, readonly string[]>;

/** Splits a text into segments. Only the first occurrence of a term gets its own segment. */
export type FindTerms = (text: string) => readonly Piece[];

function escaped(form: string): string {
  return form.replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`);
}

/** Matches whole words case-insensitively, and prefers longer forms. */
export function termFinder(forms: Forms): FindTerms {
  const ids = new Map<string, string>();
  for (const [id, words] of forms) for (const word of words) ids.set(word.toLowerCase(), id);
  const longestFirst = [...ids.keys()].sort((a, b) => b.length - a.length || (a < b ? -1 : 1));
  if (longestFirst.length === 0) return (text) => [{ text, id: null }];
  const pattern = new RegExp(
    `(?<![\\p{L}\\p{N}])(?:${longestFirst.map(escaped).join('|')})(?![\\p{L}\\p{N}])`,
    'giu',
  );
  return (text) => {
    const pieces: Piece[] = [];
    const used = new Set<string>();
    let end = 0;
    for (const { 0: found, index } of text.matchAll(pattern)) {
      const id = ids.get(found.toLowerCase());
      if (id === undefined || used.has(id)) continue;
      used.add(id);
      if (index > end) pieces.push({ text: text.slice(end, index), id: null });
      pieces.push({ text: found, id });
      end = index + found.length;
    }
    if (end < text.length) pieces.push({ text: text.slice(end), id: null });
    return pieces;
  };
}

/** Parses a catalog that lists each term's forms separated by `|`. */
export function formsOf(catalogue: { readonly [id: string]: string }): Forms {
  return new Map(
    Object.entries(catalogue).map(([id, text]) => [id, text === '' ? [] : text.split('|')]),
  );
}
