/** Remembers the built-in material that the user last worked on. */
import type { Material } from '../../../scenario/links/shortLinks';
import { formatShortLink, parseShortLink } from '../../../scenario/links/shortLinks';
import { readLocalStorage, writeLocalStorage } from '../../lib/browserStorage';

export function markAsLatest({ kind, id }: Material): void {
  const link = formatShortLink(kind, id);
  if (readLocalStorage('latestActivity') !== link) writeLocalStorage('latestActivity', link);
}

export const readLatestActivity = (): Material | null =>
  parseShortLink(readLocalStorage('latestActivity') ?? '');
