/**
 * Helpers for keyboard shortcuts: formatting them for display, binding them, and ignoring them
 * inside fields, lists, menus and sliders. `PAGE_ACTIONS` defines the shortcuts themselves.
 */

/** The keys that trigger an action, in tinykeys syntax. */
export interface KeyBindings {
  /** Buttons show the first key. The Shortcuts dialog shows the first two. */
  readonly keys: readonly string[];
  /** Additional keys that work but are not displayed. */
  readonly aliases?: readonly string[];
  /** The text to display instead of the first key, for a range of keys such as `1 … 9`. */
  readonly shown?: string;
}

/** A shortcut formatted for display. */
export interface Shortcut {
  /** The label used on buttons and in the Shortcuts dialog. */
  readonly shown: string;
  /** A second key for the same action, shown only in the Shortcuts dialog. */
  readonly alternative: string;
  /** The value for `aria-keyshortcuts`. */
  readonly aria: string;
}

const KEY_LABELS: { readonly [key: string]: string } = {
  $mod: 'Ctrl',
  ArrowLeft: '←',
  ArrowRight: '→',
  PageUp: 'Page Up',
  PageDown: 'Page Down',
  Escape: 'Esc',
  '-': '−',
};

/** The test by which tinykeys binds `$mod`. Node has a `navigator` too, which must not count. */
const isApplePlatform = (): boolean =>
  /Mac|iPod|iPhone|iPad/.test(globalThis.window?.navigator?.platform ?? '');

/** Gives the modifier keys in a text their names on this platform. Ctrl+Space is the same everywhere. */
export function localizeKeyNames(text: string): string {
  if (!isApplePlatform()) return text;
  return text.replaceAll(/\bCtrl\b(?!\+Space)/g, '⌘').replaceAll(/\bAlt\b(?=[+-])/g, 'Option');
}

/** Splits a binding into the keys that are pressed together. */
function splitBinding(binding: string): readonly string[] {
  return binding
    .split(/\+(?=.)/)
    .map((key) => (key.length === 1 ? key.toUpperCase() : key.replace('Digit', '')));
}

function formatBinding(binding: string): string {
  return splitBinding(binding)
    .map((key) => localizeKeyNames(KEY_LABELS[key] ?? key))
    .join(' ');
}

export function formatShortcut({ keys, shown }: KeyBindings): Shortcut {
  const [first = '', second = ''] = keys;
  const modifier = isApplePlatform() ? 'Meta' : 'Control';
  return {
    shown: shown ?? formatBinding(first),
    alternative: shown === undefined ? formatBinding(second) : '',
    aria: keys.map((key) => splitBinding(key).join('+').replace('$mod', modifier)).join(' '),
  };
}

/**
 * True for a character key with no modifier except Shift or AltGr. Users must be able to disable these (WCAG
 * 2.1.4).
 */
export function isSingleKeyShortcut(binding: string): boolean {
  return /^(Shift\+|AltGraph\+)?(.|Digit\d|Numpad\w+)$/.test(binding);
}

/** The details of a key press that `shouldIgnoreShortcut` needs. */
export interface KeyPress {
  readonly key: string;
  readonly defaultPrevented: boolean;
  readonly isComposing: boolean;
  /** True if the focused element or one of its ancestors matches the selector. */
  readonly isFocusWithin: (selector: string) => boolean;
  /** True if the focus is in a panel that has more to show in this direction. */
  readonly canScroll?: (by: 1 | -1) => boolean;
}

/** The keys of a presenter's remote. */
export const isRemoteKey = (key: string): boolean => key === 'PageDown' || key === 'PageUp';

const INPUT_SELECTOR =
  'input:not([type=checkbox]):not([type=radio]), textarea, select:not([data-chosen]), [contenteditable=true], [role=slider], [role=listbox]:not([data-keeps-shortcuts]), [role=menu], [role=combobox]:not([data-chosen]), [role=textbox], [role=spinbutton]';
const ARROW_NAVIGATION_SELECTOR = '[role=tablist], [role=radiogroup], [role=grid], [role=tree]';
const ACTIVATABLE_SELECTOR =
  'input[type=checkbox], input[type=radio], button, a[href], summary, [role=tab], [role=switch], [role=option]';

/** True if the focused element should handle this key press instead of the page. */
export function shouldIgnoreShortcut(press: KeyPress): boolean {
  if (press.defaultPrevented || press.isComposing) return true;
  const isInDialog = press.isFocusWithin('[role=dialog], [role=alertdialog], dialog');
  if (press.key === 'Escape') return isInDialog;
  // Such a panel has no text field, and its sliders leave Page Up and Page Down to a remote.
  if (press.isFocusWithin('[data-shares-keys] input')) return /^(Arrow|Home|End)/.test(press.key);
  if (isInDialog && !press.isFocusWithin('[data-shares-keys]')) return true;
  if (press.isFocusWithin(INPUT_SELECTOR)) return true;
  if (press.key === ' ' || press.key === 'Enter') return press.isFocusWithin(ACTIVATABLE_SELECTOR);
  // Steps scrolls only up and down, and its rows follow the playhead.
  if (/^Arrow(Left|Right)/.test(press.key) && press.isFocusWithin('[data-steps]'))
    return press.isFocusWithin(ARROW_NAVIGATION_SELECTOR);
  if (press.isFocusWithin('[data-keeps-shortcuts], [data-steps]:focus')) return false;
  if (isRemoteKey(press.key)) return press.canScroll?.(press.key === 'PageUp' ? -1 : 1) ?? false;
  const isNavigationKey = /^(Arrow|Home|End)/.test(press.key);
  return (
    isNavigationKey &&
    (press.isFocusWithin(ARROW_NAVIGATION_SELECTOR) || press.isFocusWithin('[data-scrolls]'))
  );
}

/**
 * Maps each binding to its handler. `shouldIgnore` and `areSingleKeysEnabled` are checked on every
 * key press.
 */
export function createKeyBindingMap<A extends KeyBindings>(
  actions: readonly A[],
  run: (action: A, binding: string) => void,
  shouldIgnore: (event: KeyboardEvent) => boolean,
  areSingleKeysEnabled: () => boolean,
): { [keys: string]: (event: KeyboardEvent) => void } {
  const map: { [keys: string]: (event: KeyboardEvent) => void } = {};
  for (const action of actions) {
    for (const binding of [...action.keys, ...(action.aliases ?? [])]) {
      map[binding] = (event) => {
        if (shouldIgnore(event) || (isSingleKeyShortcut(binding) && !areSingleKeysEnabled()))
          return;
        event.preventDefault();
        run(action, binding);
      };
    }
  }
  return map;
}
