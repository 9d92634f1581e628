/**
 * Reads and writes links and files. This is a single module so that the schema loads as one chunk,
 * on first use.
 */
import type { LinkContent, Result } from '../../../scenario/types';
import type { Loaded } from '../../../scenario/load';
import { encodeLink } from '../../../scenario/link';
import * as load from '../../../scenario/load';
import { notify } from '../stores/noticeStore';
import { pageStore } from '../stores/pageStore';
import { isOfKept, keepRun, loadKept } from './keptRuns';

export { isLessonText, textOfFile } from './uploads';
export { encodeLink };
export { tellOpened } from './told';

export const loadLink = (fragment: string): Promise<Result<Loaded>> =>
  isOfKept(fragment) ? loadKept(fragment) : load.loadLink(fragment);

export const { loadText } = load;

/**
 * Returns the run's share link. If the link would be too long, stores the run locally and returns a
 * reference to it.
 */
export function addressFor(content: LinkContent, named: string): string {
  const link = encodeLink(content);
  if (link.ok) return link.value;
  const { fragment, isKept } = keepRun(content, named);
  if (fragment !== named || !isKept) {
    const way = { key: 'opened.share', go: () => pageStore.setState({ dialog: 'share' }) };
    notify({ key: isKept ? 'opened.kept' : 'opened.notKept', values: {}, tone: 'info', way });
  }
  return fragment;
}
