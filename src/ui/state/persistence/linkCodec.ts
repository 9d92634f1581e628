/**
 * Reads and writes links and files. This is a single module so that the schema loads as one chunk,
 * on first use.
 */
import type { LinkContent, Result } from '../../../scenario/types';
import type { LoadedScenario } from '../../../scenario/loadScenario';
import { encodeLink } from '../../../scenario/shareLink';
import * as load from '../../../scenario/loadScenario';
import { notify } from '../stores/noticeStore';
import { pageStore } from '../stores/pageStore';
import { isStoredRunFragment, storeRun, loadStoredRun } from './storedRuns';

export { isLessonText, readUploadedFile } from './uploads';
export { encodeLink };
export { showOpenNotices } from './openNotices';

export const loadLink = (fragment: string): Promise<Result<LoadedScenario>> =>
  isStoredRunFragment(fragment) ? loadStoredRun(fragment) : load.loadScenarioLink(fragment);

export const loadText = load.loadScenarioText;

/**
 * Returns the run's share link. If the link would be too long, stores the run locally and returns a
 * reference to it.
 */
export function getFragmentForRun(content: LinkContent, currentFragment: string): string {
  const link = encodeLink(content);
  if (link.ok) return link.value;
  const { fragment, isKept } = storeRun(content, currentFragment);
  if (fragment !== currentFragment || !isKept) {
    const way = { key: 'opened.share', go: () => pageStore.setState({ dialog: 'share' }) };
    notify({ key: isKept ? 'opened.kept' : 'opened.notKept', values: {}, tone: 'info', way });
  }
  return fragment;
}
