/**
 * Formats the text of a legend entry, using the algorithm's own wording or else the generic wording
 * for its leadership rule.
 */
import type { Algorithm } from '../engine/protocol';
import type { Explained } from './legend';
import type { LegendKey } from './legendKey';
import type { SceneView } from './types';

/** Marks whose legend text an algorithm can override with a `mark.<key>` text. */
const OWN: readonly LegendKey[] = ['leader', 'claims', 'spent', 'danger', 'cells'];

/** Maximum number of message initials that one entry spells out. */
const LETTERS_MAX = 3;

/** With more message types than this drawn as ticks, the entry uses its generic label. */
const TICK_TYPES_MAX = 3;

/** `translateUi` looks up the app's texts, and `translateAlgorithm` the algorithm's. */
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
  // Marks that look the same can have several meanings, stored as space-separated text keys.
  const meanings = said === '' ? [] : [...new Set(said.split(' ').map(label))];
  if (key === 'tick' && meanings.length > TICK_TYPES_MAX) return page('legend.tick');
  if (meanings.length > 0) return meanings.join(page('legend.or'));
  const [have = '', need = ''] = legendInitials[key]?.split('/') ?? [];
  return page(`legend.${key}`, { context: mandate, have, need });
}
