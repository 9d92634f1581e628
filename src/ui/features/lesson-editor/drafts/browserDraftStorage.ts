/** The browser's storage for draft lessons. */
import { createBrowserDraftStorage } from '../../../state/drafts/browserDrafts';

export const DRAFT_KEY_PREFIX = 'lesson.';

export const browserDraftStorage = createBrowserDraftStorage(DRAFT_KEY_PREFIX);
