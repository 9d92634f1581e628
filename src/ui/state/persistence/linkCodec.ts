/**
 * Links and files, read and written. One module, so that the schema is one file to load, with the first
 * link that is read or written.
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
 * What the address is to say of this run: its link; if that would be too long, where this device keeps it. `named`: what
 * it says of it now.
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
