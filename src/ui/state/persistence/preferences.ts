/** Persists the single-key shortcut and plain label settings across reloads. The theme is persisted separately. */
import { pageStore } from '../stores/globalUiStore';
import { readLocalStorage, writeLocalStorage } from '../../lib/browserStorage';

/** Restores the saved preferences and saves later changes. */
export function initPreferences(): void {
  if (readLocalStorage('singleKeys') === 'off') pageStore.setState({ singleKeys: false });
  if (readLocalStorage('plainLabels') === 'on') pageStore.setState({ plainLabels: true });
  pageStore.subscribe(({ singleKeys, plainLabels }, before) => {
    if (plainLabels !== before.plainLabels)
      writeLocalStorage('plainLabels', plainLabels ? 'on' : 'off');
    if (singleKeys !== before.singleKeys)
      writeLocalStorage('singleKeys', singleKeys ? 'on' : 'off');
  });
}
