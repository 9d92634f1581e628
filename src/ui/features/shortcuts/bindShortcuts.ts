/** Binds the app's global keyboard shortcuts. */
import { tinykeys } from 'tinykeys';
import { pageStore } from '../../state/stores/pageStore';
import { pageActionList } from '../../state/actions/pageActions';
import type { App } from '../../state/context/appContext';
import { comparisonStore } from '../../state/context/comparisonStore';
import { createKeyBindingMap, shouldIgnoreShortcut } from '../../lib/keyboardShortcuts';

/**
 * Reenables shortcuts after a choice in a `<select>`. A mouse choice blurs it. A keyboard choice
 * keeps focus, but only Up and Down still control the list.
 */
function releaseSelectsAfterChange(): void {
  document.addEventListener('change', ({ target }) => {
    if (!(target instanceof HTMLSelectElement) || target.closest('[role=dialog]')) return;
    if (target.matches(':focus-visible')) target.dataset['chosen'] = 'true';
    else target.blur();
  });
  document.addEventListener('focusout', ({ target }) => {
    if (target instanceof HTMLSelectElement) delete target.dataset['chosen'];
  });
  // Runs after the global shortcuts, and stops unbound letters from changing the selection by
  // type-ahead.
  window.addEventListener('keydown', (event) => {
    const { target, key, ctrlKey, metaKey } = event;
    const chosen = target instanceof HTMLSelectElement && target.dataset['chosen'] !== undefined;
    if (chosen && key.length === 1 && !ctrlKey && !metaKey) event.preventDefault();
  });
}

/** Returns a function that unbinds the shortcuts. */
export function bindShortcuts(app: App): () => void {
  const shouldIgnore = (event: KeyboardEvent): boolean => {
    // The user may start typing before a dialog has finished loading.
    if (pageStore.getState().dialog !== null) return true;
    const { target } = event;
    return shouldIgnoreShortcut({
      key: event.key,
      defaultPrevented: event.defaultPrevented,
      isComposing: event.isComposing,
      isFocusWithin: (selector) => target instanceof Element && target.closest(selector) !== null,
    });
  };
  const areSingleKeysEnabled = (): boolean => pageStore.getState().singleKeys;
  const unbind = tinykeys(
    window,
    createKeyBindingMap(
      pageActionList,
      (action, binding) =>
        action.go(comparisonStore.getState().now?.getShortcutTarget() ?? app, binding),
      shouldIgnore,
      areSingleKeysEnabled,
    ),
  );
  releaseSelectsAfterChange();
  return unbind;
}
