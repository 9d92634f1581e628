/** Matches a mistyped word to a list of valid words, for corrections and "Did you mean" hints. */
import { formatValueForErrorMessage } from './validationProblems';

const normalize = (word: string): string => word.trim().toLowerCase();

/**
 * Returns the exact match, or else the only word that differs just by case and surrounding
 * whitespace. Returns null if there is none or more than one.
 */
export function matchIgnoringCase<W extends string>(word: string, known: readonly W[]): W | null {
  // Fast path: nearly all words match exactly, and a document can have tens of thousands.
  const exact = known.find((one) => one === word);
  if (exact !== undefined) return exact;
  const typed = normalize(word);
  const same = known.filter((one) => normalize(one) === typed);
  return same.length === 1 ? (same[0] ?? null) : null;
}

/**
 * Counts the substitutions, insertions, deletions and adjacent transpositions needed to turn one
 * word into the other.
 */
function computeEditDistance(one: string, other: string): number {
  let before: number[] = [];
  let last = Array.from({ length: other.length + 1 }, (_, at) => at);
  for (let row = 1; row <= one.length; row++) {
    const now = [row];
    for (let at = 1; at <= other.length; at++) {
      const isSame = one[row - 1] === other[at - 1];
      const isSwapped = one[row - 1] === other[at - 2] && one[row - 2] === other[at - 1];
      const costs = [(last[at] ?? 0) + 1, (now[at - 1] ?? 0) + 1, (last[at - 1] ?? 0) + +!isSame];
      if (row > 1 && at > 1 && isSwapped) costs.push((before[at - 2] ?? 0) + 1);
      now.push(Math.min(...costs));
    }
    [before, last] = [last, now];
  }
  return last[other.length] ?? 0;
}

/** A longer word is unlikely to be a typo and would be slow to compare. */
const MAX_WORD_LENGTH = 40;

/**
 * Returns the closest known word, allowing one edit per three characters. Returns null if none is
 * close enough.
 */
export function findClosestWord(word: string, known: readonly string[]): string | null {
  const typed = normalize(word);
  if (typed.length > MAX_WORD_LENGTH) return null;
  let best: string | null = null;
  let bestDistance = Math.floor(typed.length / 3) + 1;
  for (const one of known) {
    const distance = computeEditDistance(typed, normalize(one));
    if (distance < bestDistance) [best, bestDistance] = [one, distance];
  }
  return best;
}

/** Returns `fallbackHint`, preceded by "Did you mean ...?" if a known word is close to `word`. */
export function formatDidYouMeanHint(
  word: unknown,
  known: readonly string[],
  fallbackHint: string,
): string {
  const near = typeof word === 'string' ? findClosestWord(word, known) : null;
  return near === null
    ? fallbackHint
    : `Did you mean ${formatValueForErrorMessage(near)}? ${fallbackHint}`.trim();
}
