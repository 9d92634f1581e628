/** Persists the single-key shortcut and plain label settings across reloads. The theme is persisted separately. */
import { pageStore } from '../stores/globalUiStore';
import { createStoredText } from '../../lib/storedStore';

/** Restores the saved preferences and saves later changes. */
export function initPreferences(): void {
  for (const key of ['singleKeys', 'plainLabels'] as const) {
    const stored = createStoredText(key, 'browser');
    if (stored.read() !== null) pageStore.setState({ [key]: stored.read() === 'on' });
    pageStore.subscribe((state, before) => {
      if (state[key] !== before[key]) stored.save(state[key] ? 'on' : 'off');
    });
  }
}
