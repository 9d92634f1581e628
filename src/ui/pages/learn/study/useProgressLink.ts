/** Notices a progress link in the URL of Learn, and opens the dialog that offers to merge it. */
import { useEffect } from 'react';
import { createStore, useStore } from 'zustand';
import { getRouteUrl } from '../../../lib/route';
import { useApp } from '../../../state/context/appContext';
import { pageStore } from '../../../state/stores/globalUiStore';

/** The fragment of the link that was last opened. */
export const progressLinkStore = createStore<string>(() => '');

export function useProgressLink(): void {
  const { router } = useApp();
  // Each navigation changes the page's store.
  const hash = useStore(pageStore, () => window.location.hash);
  useEffect(() => {
    if (!hash.startsWith('#learn&progress')) return;
    progressLinkStore.setState(hash);
    // A reload must not ask again, and a copied address must not hand out the results.
    router.writeUrl('replace', getRouteUrl({ kind: 'index', view: 'learn' }));
    pageStore.setState({ dialog: 'merge' });
  }, [router, hash]);
}
