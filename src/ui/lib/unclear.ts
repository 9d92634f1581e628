/** Error messages for ambiguous numbers. For example, `1,5` can mean 1.5 or be a typo for 15. */
import type { TFunction } from 'i18next';
import { figureIn, figuresIn, meaningsOf } from '../../scenario/figure';
import { typedTexts } from '../../i18n/en/typed';
import { addPageTexts } from '../../i18n/words';

addPageTexts(typedTexts);

const UNIT = /\s*[a-z]+\s*$/i;

/** Returns a message about the first ambiguous text, or null if there is none. */
export function askedOf(t: TFunction, ...texts: readonly string[]): string | null {
  for (const typed of texts) {
    const [one, other] = meaningsOf(typed.replace(UNIT, '')) ?? [];
    if (one !== undefined) return t('typed.unclear', { typed: typed.trim(), one, other });
  }
  return null;
}

/** Like `getAmbiguousNumberError`, but for a list, where a comma may also separate two numbers. */
export function askedOfList(t: TFunction, text: string): string | null {
  const typed = figuresIn(text).find((one) => typeof one === 'string' && figureIn(one) !== null);
  if (typeof typed !== 'string') return null;
  const other = typed.split(',').join(', ');
  return t('typed.unclear', { typed, one: String(figureIn(typed)), other });
}
