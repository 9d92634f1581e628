/** A minimal English translator that replaces i18next in tests. */
import { texts } from '../texts';
import { NAMESPACE } from '../words';
import type { Translate, Values } from '../words';

/**
 * Fills in the `{{name}}` placeholders of a template. Placeholders without a value are left
 * unchanged.
 */
export function fill(template: string, values: Values): string {
  return template.replaceAll(/\{\{\s*(\w+)\s*\}\}/g, (all, name: string) => {
    const value = values[name];
    return value === undefined ? all : String(value);
  });
}

/**
 * Creates a translator that looks up narration keys in the narration texts and all other keys in
 * `presentationTexts`. An unknown key is returned as is.
 */
export function plainly(face: { readonly [key: string]: string }): Translate {
  return (key, values) => {
    const prefix = `${NAMESPACE}:`;
    const isOwn = key.startsWith(prefix);
    const template = inNumber(isOwn ? texts : face, isOwn ? key.slice(prefix.length) : key, values);
    return fill(template ?? key, values);
  };
}

/**
 * Returns the template for a key, preferring its i18next plural form (`_one` or `_other`) if there
 * is a count.
 */
function inNumber(
  texts: { readonly [key: string]: string },
  key: string,
  { count }: Values,
): string | undefined {
  if (count === undefined) return texts[key];
  return texts[`${key}_${count === 1 ? 'one' : 'other'}`] ?? texts[key];
}
