/** A test helper that compares a caption's values with the placeholders of its template. */
import type { Texts, TranslatablePhrase } from '../../engine/protocol';
import { narrationTexts } from '../narrationTexts';
import { getSharedValues } from '../phraseFormat';

/** Lists the names in `{{name}}` and `{{name, format}}`, or returns null if the caption has no template. */
function listPlaceholders(
  { key, values }: TranslatablePhrase,
  algorithmTexts: Texts,
): readonly string[] | null {
  const name = key.replace(/^narration:/, '');
  const texts: Texts = name === key ? algorithmTexts : narrationTexts;
  const count = values?.['count'];
  const plural = count === undefined ? name : `${name}_${count === 1 ? 'one' : 'other'}`;
  const template = texts[plural] ?? texts[name];
  return template === undefined ? null : (template.match(/(?<=\{\{\s*)[^\s,}]+/g) ?? []);
}

export function findTemplateErrors(
  phrase: TranslatablePhrase,
  algorithmTexts: Texts,
): readonly string[] {
  const { key } = phrase;
  const values = { ...getSharedValues(algorithmTexts), ...phrase.values };
  const names = listPlaceholders(phrase, algorithmTexts);
  if (names === null) return [`${key} has no template`];
  return names
    .filter((name) => /^(null)?$|undefined|NaN|Infinity|\[object/.test(String(values[name])))
    .map((name) => `${key} fills {{${name}}} with “${String(values[name])}”`);
}
