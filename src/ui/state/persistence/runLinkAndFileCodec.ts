/**
 * Reads and writes links and files. This is a single module so that the schema loads as one chunk,
 * on first use.
 */
import type { ShareLinkContent, Result } from '../../../scenario/types';
import type { LoadedScenario } from '../../../scenario/loadScenario';
import { encodeLinkForStudents, encodeShareLink } from '../../../scenario/links/shareLink';
import * as load from '../../../scenario/loadScenario';
import { showNotice } from '../stores/noticeStore';
import { pageStore } from '../stores/globalUiStore';
import {
  discardUnsavedRun,
  isStoredRunFragment,
  markRunInFile,
  storeOversizedRun,
  loadStoredRun,
} from './oversizedRunStorage';
import { looksLikeJsonObject } from '../../../scenario/parsing/detectDocument';
import { findFirstPastedLink } from '../../../scenario/links/findPastedLinks';
import { findPastedShortLink } from '../../../scenario/links/shortLinks';

export {
  looksLikeAssignment,
  looksLikeLessonDocument,
} from '../../../scenario/parsing/detectDocument';
export { readUploadedFile } from './readUploadedFile';
export { encodeLinkForStudents, encodeShareLink, markRunInFile };
export { showRunOpenedNotices, showScenarioWarnings } from './runOpenedNotices';

/** Returns the fragment of the link in a message, of whatever kind, or null. */
export function findLinkInText(text: string): string | null {
  if (looksLikeJsonObject(text)) return null;
  return findFirstPastedLink(text, 'shl')?.fragment ?? findPastedShortLink(text);
}

export function loadRunFromLink(fragment: string): Promise<Result<LoadedScenario>> {
  return isStoredRunFragment(fragment) ? loadStoredRun(fragment) : load.loadScenarioLink(fragment);
}

export async function loadRunFromText(text: string): Promise<Result<LoadedScenario>> {
  const loaded = await load.loadScenarioText(text);
  if (loaded.ok) markRunInFile(loaded.value.scenario);
  return loaded;
}

/**
 * Returns the run's share link. If the link would be too long, stores the run locally and returns a
 * reference to it.
 */
export function getUrlFragmentForRun(content: ShareLinkContent, currentFragment: string): string {
  const link = encodeShareLink(content);
  if (link.ok) {
    discardUnsavedRun(currentFragment);
    return link.value;
  }
  const { fragment, isKept } = storeOversizedRun(content, currentFragment);
  if (fragment !== currentFragment || !isKept) {
    const way = { key: 'opened.share', go: () => pageStore.setState({ dialog: 'share' }) };
    showNotice({ key: isKept ? 'opened.kept' : 'opened.notKept', values: {}, tone: 'info', way });
  }
  return fragment;
}
