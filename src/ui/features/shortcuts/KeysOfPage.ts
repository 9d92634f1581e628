/** Binds the app's global keyboard shortcuts. */
import { tinykeys } from 'tinykeys';
import { pageStore } from '../../state/stores/pageStore';
import { pageActs } from '../../state/actions/pageActs';
import type { App } from '../../state/context/app';
import { besideStore } from '../../state/context/beside';
import { bindings, keysRest } from '../../lib/keys';

/**
 * Reenables shortcuts after a choice in a `<select>`. A mouse choice blurs it. A keyboard choice
 * keeps focus, but only Up and Down still control the list.
 */
function followLists(): void {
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
export function bindKeys(app: App): () => void {
  const rests = (event: KeyboardEvent): boolean => {
    // The user may start typing before a dialog has finished loading.
    if (pageStore.getState().dialog !== null) return true;
    const { target } = event;
    return keysRest({
      key: event.key,
      defaultPrevented: event.defaultPrevented,
      isComposing: event.isComposing,
      within: (selector) => target instanceof Element && target.closest(selector) !== null,
    });
  };
  const singles = (): boolean => pageStore.getState().singleKeys;
  const unbind = tinykeys(
    window,
    bindings(
      pageActs,
      (act, binding) => act.go(besideStore.getState().now?.keyed() ?? app, binding),
      rests,
      singles,
    ),
  );
  followLists();
  return unbind;
}
