/**
 * Persists the single-key shortcut and plain label settings across reloads, and hides the lesson
 * suggestion once lessons are finished. The theme is persisted separately.
 */
import { markSuggestionDone } from '../stores/suggestionStore';
import { pageStore } from '../stores/pageStore';
import { lessonProgressStore, findUnfinishedLesson } from '../stores/lessonProgress';
import { readLocalStorage, writeLocalStorage } from '../../lib/storage';

/** Restores the saved preferences and saves later changes. */
export function initPreferences(): void {
  if (readLocalStorage('singleKeys') === 'off') pageStore.setState({ singleKeys: false });
  if (readLocalStorage('plainLabels') === 'on') pageStore.setState({ plainLabels: true });
  const { places } = lessonProgressStore.getState();
  if (places.length > 0 && findUnfinishedLesson(places) === null) markSuggestionDone('lesson');
  pageStore.subscribe(({ singleKeys, plainLabels }, before) => {
    if (plainLabels !== before.plainLabels)
      writeLocalStorage('plainLabels', plainLabels ? 'on' : 'off');
    if (singleKeys !== before.singleKeys)
      writeLocalStorage('singleKeys', singleKeys ? 'on' : 'off');
  });
}
