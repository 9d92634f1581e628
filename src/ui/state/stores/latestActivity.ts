/** Remembers the built-in material that the user last worked on, as its short link. */
import type { Material } from '../../../scenario/links/shortLinks';
import { formatShortLink, parseShortLink } from '../../../scenario/links/shortLinks';
import { createStoredStore, PLAIN_TEXT } from '../../lib/storedStore';

export const latestActivityStore = createStoredStore({
  ...PLAIN_TEXT,
  key: 'latestActivity',
  lifetime: 'browser',
  backup: { kind: 'progress', combine: (own) => ({ value: own }) },
});

export function markAsLatest({ kind, id }: Material): void {
  const link = formatShortLink(kind, id);
  if (latestActivityStore.read() !== link) latestActivityStore.save(link);
}

export const readLatestActivity = (): Material | null =>
  parseShortLink(latestActivityStore.read() ?? '');
