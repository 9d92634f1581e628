/** Keeps small choices over reloads: single keys, plain message labels, and that the course was done. The theme keeps itself. */
import { finishInvitation } from '../stores/guideStore';
import { pageStore } from '../stores/pageStore';
import { placeStore, unfinished } from '../stores/places';
import { recall, remember } from '../../lib/storage';

/** Takes up what was remembered and remembers what changes. */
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
