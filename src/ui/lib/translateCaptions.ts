/**
 * Translates captions and event descriptions into the page's language. This is the only place where
 * their keys are passed to i18next.
 */
import type { i18n as I18n } from 'i18next';
import { useCallback } from 'react';
import { useTranslation } from 'react-i18next';
import type { Algorithm, TranslatablePhrase } from '../../engine/protocol';
import type { TranslateFn } from '../../narration/phraseFormat';
import { NARRATION_NAMESPACE, formatPhrase, getSharedValues } from '../../narration/phraseFormat';
import { getAlgorithmI18nNamespace } from '../../i18n/initTranslations';

const PREFIX = `${NARRATION_NAMESPACE}:`;

/**
 * Looks up prefixed keys in the narration namespace, and all other keys in the algorithm's
 * namespace.
 */
export function createPhraseTranslator(i18n: I18n, algorithm: Algorithm): TranslateFn {
  const shared = getSharedValues(algorithm.presentation.texts.en);
  return (key, values) =>
    key.startsWith(PREFIX)
      ? i18n.t(key.slice(PREFIX.length), { ns: NARRATION_NAMESPACE, ...shared, ...values })
      : i18n.t(key, { ns: getAlgorithmI18nNamespace(algorithm), ...shared, ...values });
}

export function usePhraseFormatter(algorithm: Algorithm): (phrase: TranslatablePhrase) => string {
  const { i18n } = useTranslation();
  return useCallback(
    (phrase) => formatPhrase(phrase, createPhraseTranslator(i18n, algorithm)),
    [i18n, algorithm],
  );
}
