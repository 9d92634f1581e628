/** Lists the stored drafts, again whenever this tab or another one changes them. */
import { useEffect, useReducer } from 'react';
import { useStore } from 'zustand';
import { watchOtherTabs } from '../../../lib/browserStorage';
import { browserDraftStorage, DRAFT_KEY_PREFIX, draftChangeStore } from './browserDraftStorage';
import { listStoredDrafts } from './draftSummaries';

export function useStoredDrafts(): ReturnType<typeof listStoredDrafts> {
  const [, render] = useReducer((count: number) => count + 1, 0);
  useStore(draftChangeStore);
  useEffect(() => watchOtherTabs(DRAFT_KEY_PREFIX, render), []);
  return listStoredDrafts(browserDraftStorage);
}
