/** Counts words, and shortens a text to what an audience can read at a glance. */

export const MAX_PRESENTED_WORDS = 30;

/** A word is anything between spaces that has a letter or a digit. */
export function countWords(...texts: readonly string[]): number {
  return texts.flatMap((text) => text.split(/\s+/)).filter((word) => /[\p{L}\p{N}]/u.test(word))
    .length;
}

/** A period before a lowercase word ends an abbreviation, unless the word is a name such as n3. */
const SENTENCE_END = /(?<!\b(?:e\.g|i\.e|vs|Fig|al))[.?!][*”)]*(?=\s+(?:[^\s\p{Ll}]|\p{Ll}\d))|$/gu;

/** Returns as many whole sentences as fit, and always the first. Never cuts inside `**bold**`. */
export function takeSentences(text: string, maxWords = MAX_PRESENTED_WORDS): string {
  const beginnings = [...text.matchAll(SENTENCE_END)]
    .map((end) => text.slice(0, end.index + end[0].length))
    .filter((one) => one === text || one.split('**').length % 2 === 1);
  return beginnings.findLast((one) => countWords(one) <= maxWords) ?? beginnings[0] ?? text;
}
