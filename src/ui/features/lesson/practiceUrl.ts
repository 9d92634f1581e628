/** The URL of practice: `#practice` lists the topics, `#practice=ID` opens one, and `&instance=KEY` fixes the instance. */
import { getUrlWithFragment, writePageUrl } from '../../lib/pageUrl';
import type { ActiveLesson, LessonInstance } from '../../state/stores/lessonStore';

export const PRACTICE_PREFIX = '#practice';

export function formatPracticeFragment(topicId: string, key?: string): string {
  const instance = key === undefined ? '' : `&instance=${encodeURIComponent(key)}`;
  return `${PRACTICE_PREFIX}=${topicId}${instance}`;
}

export function parsePracticeFragment(fragment: string): {
  readonly topicId: string;
  readonly key: string | null;
} {
  const fields = new URLSearchParams(fragment.slice(1));
  return { topicId: fields.get('practice') ?? '', key: fields.get('instance') || null };
}

type PracticeProgress = Pick<ActiveLesson, 'at' | 'tried'> &
  Pick<LessonInstance, 'earlierResults' | 'responses'>;

/**
 * Writes the instance to the URL, and the progress to its history entry. A reload or the browser's
 * Back button then resumes, while anyone who follows the link starts with blank questions.
 */
export function savePracticeProgress({ id, instance, at, tried }: ActiveLesson): void {
  const { key, earlierResults = [], responses = {} } = instance ?? {};
  const practice: PracticeProgress = { at, tried, earlierResults, responses };
  const url = getUrlWithFragment(formatPracticeFragment(id, key ?? undefined));
  writePageUrl('replace', url, { practice });
}

export function readPracticeProgress(): PracticeProgress {
  const state = window.history.state as { readonly practice?: PracticeProgress } | null;
  return state?.practice ?? { at: 0, tried: {} };
}
