/** Binds the app's global keyboard shortcuts. */
import { matchKeybindingPress, parseKeybinding } from 'tinykeys';
import { pageStore } from '../../state/stores/globalUiStore';
import { isActionOffered, pageActionList } from '../../state/actions/pageActions';
import type { App } from '../../state/context/appContext';
import { getComparison, isRunHidden, getShownApp } from '../../state/context/currentMode';
import { isSidePanelOpen } from '../../state/context/sidePanel';
import { createKeyBindingMap, shouldIgnoreShortcut } from '../../lib/keyboardShortcuts';

export function bindShortcuts(anyApp: App, actions = pageActionList): void {
  const shouldIgnore = (event: KeyboardEvent): boolean => {
    const app = getShownApp(anyApp);
    // Ignore shortcuts once a dialog is requested, because the user may start typing before it has
    // loaded.
    if (pageStore.getState().dialog !== null && !isSidePanelOpen(app)) return true;
    // Keys scroll a list, so only shortcuts with a letter apply there.
    if (isRunHidden(app) && /^( |Arrow|Page|Home|End)/.test(event.key)) return true;
    const { target } = event;
    return shouldIgnoreShortcut({
      key: event.key,
      defaultPrevented: event.defaultPrevented,
      isComposing: event.isComposing,
      isFocusWithin: (selector) => target instanceof Element && target.closest(selector) !== null,
      canScroll: (by) => {
        const panel = target instanceof Element ? target.closest('[data-scrolls]') : null;
        if (panel === null) return false;
        const { scrollTop, scrollHeight, clientHeight } = panel;
        return (by < 0 ? scrollTop : scrollHeight - clientHeight - scrollTop) > 1;
      },
    });
  };
  const areSingleKeysEnabled = (): boolean => pageStore.getState().singleKeys;
  const bindings = Object.entries(
    createKeyBindingMap(
      actions,
      (action, binding) => {
        const app = getShownApp(anyApp);
        // The error page hides the run, and says that the run has not been changed.
        const actsOnRun = action.group !== 'page' || action.id === 'undo' || action.id === 'redo';
        if (actsOnRun && pageStore.getState().loadError !== null) return;
        const isOff = isRunHidden(app) || !isActionOffered(app, action.id);
        if (isOff && action.needsNoRun !== true) return;
        if (action.id === 'escape' && isSidePanelOpen(app))
          return pageStore.setState({ dialog: null });
        action.go(getComparison(app)?.getShortcutTarget() ?? app, binding);
      },
      shouldIgnore,
      areSingleKeysEnabled,
    ),
  ).map(([keys, run]) => ({ press: parseKeybinding(keys)[0]!, run }));
  // The listener of tinykeys would drop repeats, keys on a checkbox, and a remote's keys without a `code`.
  window.addEventListener('keydown', (event) => {
    // Autofill sends a plain `Event`.
    if (event instanceof KeyboardEvent)
      bindings.find(({ press }) => matchKeybindingPress(event, press))?.run(event);
  });
}
