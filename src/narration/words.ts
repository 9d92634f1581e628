/**
 * From a phrase to words: how keys and values of a `Phrase` are written, and how times are. Shared by
 * page, command and tests. It translates nothing itself: `testing/plainly.ts` does, without a library.
 */
import type { Phrase, Micros } from '../engine/protocol';

/** The i18next namespace under which the catalogue of this room is registered. */
export const NAMESPACE = 'narration';

/** The values of a phrase or a template. */
export type Values = { readonly [name: string]: string | number };

/** Turns a key and its values into words: i18next's `t`, or `plainly`. */
export type Translate = (key: string, values: Values) => string;

/** A phrase of this room's own catalogue. */
export function phrase(key: string, values: Values = {}): Phrase {
  return { key: `${NAMESPACE}:${key}`, values };
}

/** A control character, which no text in a scenario may contain: a user's text is never taken for a key. */
const WORD_MARK = '\u0001';

/**
 * A value that is itself a key of the face's texts (the word for a term, a role, a message). `say`
 * puts it into words before it enters the sentence.
 */
export function word(key: string): string {
  return WORD_MARK + key;
}

/** A phrase in words. Values made by `word` are translated first. */
export function say(spoken: Phrase, translate: Translate): string {
  const values: { [name: string]: string | number } = {};
  for (const [name, value] of Object.entries(spoken.values ?? {})) {
    const isWord = typeof value === 'string' && value.startsWith(WORD_MARK);
    values[name] = isWord ? translate(value.slice(1), {}) : value;
  }
  return translate(spoken.key, values);
}

/** An instant or a span, given in us: "7.5 ms", "212 ms", "1.250 s". */
export function time(us: Micros): string {
  if (us >= 1_000_000) return `${(us / 1_000_000).toFixed(3)} s`;
  if (us >= 10_000) return `${String(Math.round(us / 1000))} ms`;
  return `${String(Math.round(us / 100) / 10)} ms`;
}

/** More names than these are shortened to the first, the last and how many they are. */
const NAMES_MAX = 7;

/** "n1, n2 and n3"; of many names, the first three and the last: "n1, n2, n3 … n9 (9)". */
export function list(names: readonly string[]): string {
  if (names.length < 2 || names.length > NAMES_MAX) return listWithCommas(names);
  return `${names.slice(0, -1).join(', ')} and ${names.at(-1) ?? ''}`;
}

/** Like `list`, without the "and". */
export function listWithCommas(names: readonly string[]): string {
  if (names.length <= NAMES_MAX) return names.join(', ');
  return `${names.slice(0, 3).join(', ')} … ${names.at(-1) ?? ''} (${names.length})`;
}
