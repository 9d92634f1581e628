/** Lists the stored drafts, again whenever this tab or another one changes them. */
import { useDraftChanges } from '../../../state/drafts/browserDrafts';
import { browserDraftStorage } from './browserDraftStorage';
import { listStoredDrafts } from './draftSummaries';

export function useStoredDrafts(): ReturnType<typeof listStoredDrafts> {
  useDraftChanges(browserDraftStorage);
  return listStoredDrafts(browserDraftStorage);
}
