/**
 * Sets up i18next with the English texts. UI texts are in the default namespace. Narration, each
 * algorithm and each variant with its own texts have separate namespaces (see
 * `getAlgorithmNamespace`). Keys are flat, with no separators.
 */
import i18next from 'i18next';
import { initReactI18next } from 'react-i18next';
import type { Algorithm } from '../engine/protocol';

/** The namespaces that do not belong to an algorithm. */
const PAGE = 'page';
const NARRATION = 'narration';

export type Texts = { readonly [key: string]: string };

/** Texts added by lazily loaded modules, which may load before or after `initTranslations` runs. */
let added: Texts = {};

/** Initializes i18next synchronously, so `t` works as soon as this returns. */
export function startWords(page: Texts, narration: Texts): void {
  void i18next.use(initReactI18next).init({
    lng: 'en',
    fallbackLng: 'en',
    resources: { en: { [PAGE]: { ...page, ...added }, [NARRATION]: narration } },
    ns: [PAGE, NARRATION],
    defaultNS: PAGE,
    keySeparator: false,
    nsSeparator: false,
    // React already escapes rendered text.
    interpolation: { escapeValue: false },
    react: { useSuspense: false },
    initAsync: false,
  });
}

/** Registers the texts of a lazily loaded module. */
export function addPageTexts(texts: Texts): void {
  added = { ...added, ...texts };
  if (i18next.isInitialized) i18next.addResourceBundle('en', PAGE, texts, true, true);
}

const spaces = new WeakMap<Texts, string>();
let formsAdded = 0;

/**
 * Returns the i18next namespace of an algorithm or variant, and registers its texts on first use.
 * Variants get separate namespaces because they may define different texts for the same key.
 */
export function spaceOf({ id, face }: Pick<Algorithm, 'id' | 'face'>): string {
  const texts = face.texts.en;
  let space = spaces.get(texts);
  if (space === undefined || !i18next.hasResourceBundle('en', space)) {
    space = i18next.hasResourceBundle('en', id) ? `${id} ${++formsAdded}` : id;
    i18next.addResourceBundle('en', space, texts);
    spaces.set(texts, space);
  }
  return space;
}
