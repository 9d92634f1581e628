/**
 * Creates phrases and formats them, along with name lists, as text. Shared by the page,
 * the CLI and tests. The caller supplies the translation function.
 */
import type { TranslatablePhrase, Texts } from '../engine/protocol';
import { mapValues } from '../lib/collections/mapValues';

/** The i18next namespace under which the narration templates are registered. */
export const NARRATION_NAMESPACE = 'narration';

/** Values for the placeholders of a text template. */
export type PhrasePlaceholderValues = { readonly [name: string]: string | number };

/**
 * Turns a template key and its values into text: i18next's `t`, or a minimal substitute in tests.
 */
export type TranslateFn = (key: string, values: PhrasePlaceholderValues) => string;

export type PhraseFormatter = (phrase: TranslatablePhrase) => string;

/** Creates a phrase whose key is in the narration namespace. */
export function createNarrationPhrase(
  key: string,
  values: PhrasePlaceholderValues = {},
): TranslatablePhrase {
  return { key: `${NARRATION_NAMESPACE}:${key}`, values };
}

/** Returns the values that every shared template can use, from an algorithm's texts. */
export const getSharedValues = ({ leaderWord = 'leader' }: Texts): PhrasePlaceholderValues => ({
  leaderWord,
  restarts: 'restarts',
});

/**
 * A control character that scenario text may not contain, so user text is never mistaken for a
 * translation key.
 */
const TRANSLATION_KEY_PREFIX = '\u0001';

/**
 * Marks a placeholder value as a translation key, such as the key of a role's label. `formatPhrase`
 * translates the value before inserting it into the sentence.
 */
export function markAsTranslationKey(key: string): string {
  return TRANSLATION_KEY_PREFIX + key;
}

/** Translates the values that `markAsTranslationKey` created. */
export function translateValues(
  values: PhrasePlaceholderValues | undefined,
  translate: TranslateFn,
): PhrasePlaceholderValues {
  return mapValues(values ?? {}, (value) => {
    const isKey = typeof value === 'string' && value.startsWith(TRANSLATION_KEY_PREFIX);
    return isKey ? translate(value.slice(1), {}) : value;
  });
}

export function formatPhrase(source: TranslatablePhrase, translate: TranslateFn): string {
  return translate(source.key, translateValues(source.values, translate));
}

/** Puts a time before a sentence. The colon keeps it apart from a number that follows. */
export function formatTimedSentence(time: string, sentence: string): string {
  return time === '' ? sentence : `${time}: ${sentence}`;
}

export { formatNameList, formatTruncatedCommaList } from '../lib/formatNameList';
