/**
 * Sets up i18next with the English texts. UI texts, captions and each algorithm's texts are in
 * separate namespaces (see `getAlgorithmI18nNamespace`). Keys are flat, not nested.
 */
import i18next from 'i18next';
import { initReactI18next } from 'react-i18next';
import type { Algorithm } from '../engine/protocol';
import type { Scenario } from '../scenario/types';
import { TIME_UNIT_OPTIONS, getRunLanguage, timeUnitPostProcessor } from './timeUnit';

/** The namespaces that do not belong to an algorithm. */
const PAGE_NAMESPACE = 'page';
const NARRATION_NAMESPACE = 'narration';

export type TranslationTable = { readonly [key: string]: string };

/** Texts added by lazily loaded modules, which may load before or after `initTranslations` runs. */
let lazyTexts: TranslationTable = {};

/** Initializes i18next synchronously, so `t` works as soon as this returns. */
export function initTranslations(page: TranslationTable, narration: TranslationTable): void {
  void i18next
    .use(initReactI18next)
    .use(timeUnitPostProcessor)
    .init({
      ...TIME_UNIT_OPTIONS,
      lng: 'en',
      fallbackLng: 'en',
      resources: {
        en: { [PAGE_NAMESPACE]: { ...page, ...lazyTexts }, [NARRATION_NAMESPACE]: narration },
      },
      ns: [PAGE_NAMESPACE, NARRATION_NAMESPACE],
      defaultNS: PAGE_NAMESPACE,
      keySeparator: false,
      nsSeparator: false,
      // React already escapes rendered text.
      interpolation: { escapeValue: false },
      react: { useSuspense: false },
      initAsync: false,
    });
}

/** Makes the page show times in the unit of the scenario's timing. */
export function applyTimeUnit(scenario: Scenario): void {
  if (!i18next.isInitialized) return;
  const language = getRunLanguage(scenario, i18next.language);
  if (language !== i18next.language) void i18next.changeLanguage(language);
}

/** Registers the texts of a lazily loaded module. */
export function registerUiTranslations(texts: TranslationTable): void {
  lazyTexts = { ...lazyTexts, ...texts };
  if (i18next.isInitialized) i18next.addResourceBundle('en', PAGE_NAMESPACE, texts, true, true);
}

const namespaces = new WeakMap<TranslationTable, string>();
let variantCount = 0;

/**
 * Returns the i18next namespace of an algorithm or variant, and registers its texts on first use.
 * Variants get separate namespaces because they may define different texts for the same key.
 */
export function getAlgorithmI18nNamespace({
  id,
  presentation,
}: Pick<Algorithm, 'id' | 'presentation'>): string {
  const texts = presentation.texts.en;
  let namespace = namespaces.get(texts);
  if (namespace === undefined || !i18next.hasResourceBundle('en', namespace)) {
    namespace = i18next.hasResourceBundle('en', id) ? `${id} ${++variantCount}` : id;
    i18next.addResourceBundle('en', namespace, texts);
    namespaces.set(texts, namespace);
  }
  return namespace;
}
