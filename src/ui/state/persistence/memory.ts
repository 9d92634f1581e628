/**
 * Persists the single-key shortcut and plain label settings across reloads, and hides the lesson
 * suggestion once lessons are finished. The theme is persisted separately.
 */
import { finishInvitation } from '../stores/guideStore';
import { pageStore } from '../stores/pageStore';
import { placeStore, unfinished } from '../stores/places';
import { recall, remember } from '../../lib/storage';

/** Restores the saved preferences and saves later changes. */
export function startMemory(): void {
  if (recall('singleKeys') === 'off') pageStore.setState({ singleKeys: false });
  if (recall('plainLabels') === 'on') pageStore.setState({ plainLabels: true });
  const { places } = placeStore.getState();
  if (places.length > 0 && unfinished(places) === null) finishInvitation('lesson');
  pageStore.subscribe(({ singleKeys, plainLabels }, before) => {
    if (plainLabels !== before.plainLabels) remember('plainLabels', plainLabels ? 'on' : 'off');
    if (singleKeys !== before.singleKeys) remember('singleKeys', singleKeys ? 'on' : 'off');
  });
}
