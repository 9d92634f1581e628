/** Binds the keys of everything that the page can do. */
import { tinykeys } from 'tinykeys';
import { pageStore } from '../../state/stores/pageStore';
import { pageActs } from '../../state/actions/pageActs';
import type { App } from '../../state/context/app';
import { besideStore } from '../../state/context/beside';
import { bindings, keysRest } from '../../lib/keys';

/**
 * Once something is chosen in a list, keys mean the page again: chosen by mouse it lets go of the focus, by key it
 * keeps it, and only the arrows up and down still mean the list.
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
  // After the page's own keys: a letter that means nothing to the page chooses nothing either.
  window.addEventListener('keydown', (event) => {
    const { target, key, ctrlKey, metaKey } = event;
    const chosen = target instanceof HTMLSelectElement && target.dataset['chosen'] !== undefined;
    if (chosen && key.length === 1 && !ctrlKey && !metaKey) event.preventDefault();
  });
}

/** Binds every key; returns what unbinds them. */
export function bindKeys(app: App): () => void {
  const rests = (event: KeyboardEvent): boolean => {
    // A sheet that still loads is typed into already.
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
