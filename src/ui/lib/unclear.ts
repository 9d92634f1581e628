/** Asks what was meant where a typed figure can mean two things: `1,5` is 1.5 to some and a slip for 15 to others. */
import type { TFunction } from 'i18next';
import { figureIn, figuresIn, meaningsOf } from '../../scenario/figure';
import { typedTexts } from '../../i18n/en/typed';
import { addPageTexts } from '../../i18n/words';

addPageTexts(typedTexts);

const UNIT = /\s*[a-z]+\s*$/i;

/** The question about the first of these texts that is unclear; null: none is. */
export function askedOf(t: TFunction, ...texts: readonly string[]): string | null {
  for (const typed of texts) {
    const [one, other] = meaningsOf(typed.replace(UNIT, '')) ?? [];
    if (one !== undefined) return t('typed.unclear', { typed: typed.trim(), one, other });
  }
  return null;
}

/** The same about a list of figures, in which a comma may also part two of them. */
export function askedOfList(t: TFunction, text: string): string | null {
  const typed = figuresIn(text).find((one) => typeof one === 'string' && figureIn(one) !== null);
  if (typeof typed !== 'string') return null;
  const other = typed.split(',').join(', ');
  return t('typed.unclear', { typed, one: String(figureIn(typed)), other });
}
