/** What stands beside a mark in the legend: the algorithm's own words for it, or those for what makes its leader. */
import type { Algorithm } from '../engine/protocol';
import type { Explained } from './legend';
import type { LegendKey } from './legendKey';
import type { SceneView } from './types';

/** Marks for which an algorithm may have words of its own, by the mark's name. */
const OWN: readonly LegendKey[] = ['leader', 'claims', 'spent', 'danger', 'cells'];

/** So many initials are spelt out in one entry. */
const LETTERS_MAX = 3;

/** With more message types than this drawn as ticks, the entry uses its generic label. */
const TICK_TYPES_MAX = 3;

/** `page`: texts of the page; `words`: those of the algorithm. */
export function entryWords(
  key: LegendKey,
  { legendWords, legendInitials, legendLetters }: Explained,
  { mandate, face }: Pick<Algorithm, 'mandate' | 'face'>,
  page: SceneView['words'],
  words: SceneView['words'],
): string {
  const label = (id: string): string => (Object.hasOwn(face.messages, id) ? id : words(id));
  const letters = [...(legendLetters[key] ?? [])].slice(0, LETTERS_MAX);
  if (letters.length > 0) {
    return letters
      .map(([letter, id]) => page('legend.letter', { letter, word: label(id) }))
      .join(', ');
  }
  const isOwn = OWN.includes(key) && `mark.${key}` in face.texts.en;
  const said = legendWords[key] ?? (isOwn ? `mark.${key}` : '');
  // One look, several meanings.
  const meanings = said === '' ? [] : [...new Set(said.split(' ').map(label))];
  if (key === 'tick' && meanings.length > TICK_TYPES_MAX) return page('legend.tick');
  if (meanings.length > 0) return meanings.join(page('legend.or'));
  const [have = '', need = ''] = legendInitials[key]?.split('/') ?? [];
  return page(`legend.${key}`, { context: mandate, have, need });
}
