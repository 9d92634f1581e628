/** Remembers the built-in material that the user last worked on, as its short link. */
import { toCurrentLessonId } from '../../../lessons/formerStory';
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

export function readLatestActivity(): Material | null {
  const latest = parseShortLink(latestActivityStore.read() ?? '');
  return latest && { ...latest, id: toCurrentLessonId(latest.id) };
}
