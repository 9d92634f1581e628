/** The URL of practice: `#practice=ID` opens a topic, and `&instance=KEY` fixes the instance. */
import { formatShortLink, parseShortLink } from '../../../scenario/shortLinks';
import { getUrlWithFragment, writePageUrl } from '../../lib/pageUrl';
import type { ActiveLesson, LessonInstance } from '../../state/stores/lessonStore';

export const readPracticeKey = (fragment: string): string | null =>
  new URLSearchParams(fragment.slice(1)).get('instance') || null;

type PracticeProgress = Pick<ActiveLesson, 'at' | 'tried'> &
  Pick<LessonInstance, 'earlierResults' | 'responses'>;

/**
 * Writes the instance to the URL, and the progress to its history entry. A reload or the browser's
 * Back button then resumes, while anyone who follows the link starts with blank questions.
 */
export function savePracticeProgress({ id, instance, at, tried }: ActiveLesson): void {
  const named = parseShortLink(window.location.hash);
  // The user may have gone to another URL, which is still loading.
  if (named?.kind !== 'practice' || named.id !== id) return;
  const { key, earlierResults = [], responses = {} } = instance ?? {};
  const practice: PracticeProgress = { at, tried, earlierResults, responses };
  const suffix = typeof key === 'string' ? `&instance=${encodeURIComponent(key)}` : '';
  const url = getUrlWithFragment(formatShortLink('practice', id) + suffix);
  writePageUrl('replace', url, { practice });
}

export function readPracticeProgress(): PracticeProgress {
  const state = window.history.state as { readonly practice?: PracticeProgress } | null;
  return state?.practice ?? { at: 0, tried: {} };
}
