/** Binds the app's global keyboard shortcuts. */
import { tinykeys } from 'tinykeys';
import { pageStore } from '../../state/stores/globalUiStore';
import { pageActionList } from '../../state/actions/pageActions';
import type { App } from '../../state/context/appContext';
import { getComparison } from '../../state/context/currentMode';
import { isSidePanelOpen } from '../../state/context/sidePanel';
import { createKeyBindingMap, shouldIgnoreShortcut } from '../../lib/keyboardShortcuts';

/**
 * Makes keyboard shortcuts work again after the user picks an option in a `<select>`. After a mouse
 * pick, the select loses focus. After a keyboard pick, it keeps focus but handles only Up and Down.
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
  // This listener runs after the global shortcuts, and stops other letter keys from changing the
  // `<select>` by type-ahead.
  window.addEventListener('keydown', (event) => {
    const { target, key, ctrlKey, metaKey } = event;
    const chosen = target instanceof HTMLSelectElement && target.dataset['chosen'] !== undefined;
    if (chosen && key.length === 1 && !ctrlKey && !metaKey) event.preventDefault();
  });
}

/** Returns a function that unbinds the shortcuts. */
export function bindShortcuts(app: App): () => void {
  const shouldIgnore = (event: KeyboardEvent): boolean => {
    // Ignore shortcuts once a dialog is requested, because the user may start typing before it has
    // loaded.
    if (pageStore.getState().dialog !== null && !isSidePanelOpen(app)) return true;
    // Keys scroll a list, so only shortcuts with a letter apply there.
    if (pageStore.getState().index !== null && /^( |Arrow|Page|Home|End)/.test(event.key))
      return true;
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
      (action, binding) => {
        // The error page hides the run, and says that the run has not been changed.
        const actsOnRun = action.group !== 'page' || action.id === 'undo' || action.id === 'redo';
        if (actsOnRun && pageStore.getState().loadError !== null) return;
        if (pageStore.getState().index !== null && action.needsNoRun !== true) return;
        if (action.id === 'escape' && isSidePanelOpen(app))
          return pageStore.setState({ dialog: null });
        action.go(getComparison(app)?.getShortcutTarget() ?? app, binding);
      },
      shouldIgnore,
      areSingleKeysEnabled,
    ),
  );
  releaseSelectsAfterChange();
  return unbind;
}
