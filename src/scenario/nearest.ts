/** Matches a mistyped word to a list of valid words, for corrections and "Did you mean" hints. */
import { quote } from './problems';

const folded = (word: string): string => word.trim().toLowerCase();

/**
 * Returns the exact match, or else the only word that differs just by case and surrounding
 * whitespace. Returns null if there is none or more than one.
 */
export function meant<W extends string>(word: string, known: readonly W[]): W | null {
  // Fast path: nearly all words match exactly, and a document can have tens of thousands.
  const exact = known.find((one) => one === word);
  if (exact !== undefined) return exact;
  const typed = folded(word);
  const same = known.filter((one) => folded(one) === typed);
  return same.length === 1 ? (same[0] ?? null) : null;
}

/**
 * Counts the substitutions, insertions, deletions and adjacent transpositions needed to turn one
 * word into the other.
 */
function steps(one: string, other: string): number {
  let before: number[] = [];
  let last = Array.from({ length: other.length + 1 }, (_, at) => at);
  for (let row = 1; row <= one.length; row++) {
    const now = [row];
    for (let at = 1; at <= other.length; at++) {
      const isSame = one[row - 1] === other[at - 1];
      const isSwapped = one[row - 1] === other[at - 2] && one[row - 2] === other[at - 1];
      const ways = [(last[at] ?? 0) + 1, (now[at - 1] ?? 0) + 1, (last[at - 1] ?? 0) + +!isSame];
      if (row > 1 && at > 1 && isSwapped) ways.push((before[at - 2] ?? 0) + 1);
      now.push(Math.min(...ways));
    }
    [before, last] = [last, now];
  }
  return last[other.length] ?? 0;
}

/** A longer word is unlikely to be a typo and would be slow to compare. */
const LETTERS_MAX = 40;

/**
 * Returns the closest known word, allowing one edit per three characters. Returns null if none is
 * close enough.
 */
export function nearest(word: string, known: readonly string[]): string | null {
  const typed = folded(word);
  if (typed.length > LETTERS_MAX) return null;
  let best: string | null = null;
  let fewest = Math.floor(typed.length / 3) + 1;
  for (const one of known) {
    const count = steps(typed, folded(one));
    if (count < fewest) [best, fewest] = [one, count];
  }
  return best;
}

/** Returns `fallbackHint`, preceded by "Did you mean ...?" if a known word is close to `word`. */
export function askNearest(word: unknown, known: readonly string[], otherwise: string): string {
  const near = typeof word === 'string' ? nearest(word, known) : null;
  return near === null ? otherwise : `Did you mean ${quote(near)}? ${otherwise}`.trim();
}
