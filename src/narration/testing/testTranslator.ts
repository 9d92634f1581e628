/** A minimal English translator that replaces i18next in tests. */
import type { Texts } from '../../engine/protocol';
import { narrationTexts } from '../narrationTexts';
import { NARRATION_NAMESPACE, getSharedValues } from '../phraseFormat';
import type { TranslateFn, PhrasePlaceholderValues } from '../phraseFormat';
import { fillTemplate } from '../../lib/textFormats';

/**
 * Creates a translator that looks up narration keys in `narrationTexts` and all other keys in
 * `presentationTexts`. An unknown key is returned as is.
 */
export function createTestTranslator(presentationTexts: Texts): TranslateFn {
  return (key, values) => {
    const prefix = `${NARRATION_NAMESPACE}:`;
    const isNarrationKey = key.startsWith(prefix);
    const template = findPluralTemplate(
      isNarrationKey ? narrationTexts : presentationTexts,
      isNarrationKey ? key.slice(prefix.length) : key,
      values,
    );
    return fillTemplate(template ?? key, { ...getSharedValues(presentationTexts), ...values });
  };
}

/**
 * Returns the template for a key, preferring its i18next plural form (`_one` or `_other`) if there
 * is a count.
 */
function findPluralTemplate(
  texts: { readonly [key: string]: string },
  key: string,
  { count }: PhrasePlaceholderValues,
): string | undefined {
  if (count === undefined) return texts[key];
  return texts[`${key}_${count === 1 ? 'one' : 'other'}`] ?? texts[key];
}
