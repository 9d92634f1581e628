/**
 * Keys of the page in general: how they are written, where they rest (fields, lists, menus, sliders), how
 * they are bound. Which there are is said in `state/actions/pageActs.ts`.
 */

/** The keys that trigger an action, in tinykeys syntax. */
export interface Keyed {
  /** Buttons show the first key. The Shortcuts dialog shows the first two. */
  readonly keys: readonly string[];
  /** Additional keys that work but are not displayed. */
  readonly aliases?: readonly string[];
  /** Displayed instead of the first key, for a range such as `1 … 9`. */
  readonly shown?: string;
}

/** A shortcut formatted for display. */
export interface Shortcut {
  /** The label used on buttons and in the Shortcuts dialog. */
  readonly shown: string;
  /** A second key for the same action, shown only in the Shortcuts dialog. */
  readonly also: string;
  /** The value for `aria-keyshortcuts`. */
  readonly aria: string;
}

const SHOWN: { readonly [key: string]: string } = {
  $mod: 'Ctrl',
  ArrowLeft: '←',
  ArrowRight: '→',
  PageUp: 'Page Up',
  PageDown: 'Page Down',
  Escape: 'Esc',
  '-': '−',
};

/** Splits a binding into the keys that are pressed together. */
function parts(binding: string): readonly string[] {
  return binding
    .split(/\+(?=.)/)
    .map((key) => (key.length === 1 ? key.toUpperCase() : key.replace('Digit', '')));
}

function written(binding: string): string {
  return parts(binding)
    .map((key) => SHOWN[key] ?? key)
    .join(' ');
}

export function shortcutOf({ keys, shown }: Keyed): Shortcut {
  const [first = '', second = ''] = keys;
  return {
    shown: shown ?? written(first),
    also: shown === undefined ? written(second) : '',
    aria: keys.map((key) => parts(key).join('+').replace('$mod', 'Control')).join(' '),
  };
}

/**
 * True for a character key with no modifier except Shift. Users must be able to disable these (WCAG
 * 2.1.4).
 */
export function isSingle(binding: string): boolean {
  return /^(Shift\+)?(.|Digit\d|Numpad\w+)$/.test(binding);
}

/** The details of a key press that `shouldIgnoreShortcut` needs. */
export interface Pressed {
  readonly key: string;
  readonly defaultPrevented: boolean;
  readonly isComposing: boolean;
  /** True if the focused element or one of its ancestors matches the selector. */
  readonly within: (selector: string) => boolean;
}

const FIELDS =
  'input:not([type=checkbox]):not([type=radio]), textarea, select:not([data-chosen]), [contenteditable=true], [role=slider], [role=listbox], [role=menu], [role=combobox], [role=textbox], [role=spinbutton]';
const ARROWED = '[role=tablist], [role=radiogroup], [role=grid], [role=tree]';
const PRESSED =
  'input[type=checkbox], input[type=radio], button, a[href], summary, [role=tab], [role=switch], [role=option]';

/** True if the focused element should handle this key press instead of the page. */
export function keysRest(press: Pressed): boolean {
  if (press.defaultPrevented || press.isComposing) return true;
  if (press.key === 'Escape') return press.within('[role=dialog], [role=alertdialog], dialog');
  if (press.within('[role=dialog], [role=alertdialog], dialog') || press.within(FIELDS))
    return true;
  if (press.key === ' ' || press.key === 'Enter') return press.within(PRESSED);
  const scrolls = /^(Arrow|Page|Home|End)/.test(press.key);
  return scrolls && (press.within(ARROWED) || press.within('[data-scrolls]'));
}

/**
 * Builds the key map for tinykeys. `shouldIgnore` and `areSingleKeysEnabled` are checked on every
 * key press.
 */
export function bindings<A extends Keyed>(
  acts: readonly A[],
  go: (act: A, binding: string) => void,
  rests: (event: KeyboardEvent) => boolean,
  singles: () => boolean,
): { [keys: string]: (event: KeyboardEvent) => void } {
  const map: { [keys: string]: (event: KeyboardEvent) => void } = {};
  for (const act of acts) {
    for (const binding of [...act.keys, ...(act.aliases ?? [])]) {
      map[binding] = (event) => {
        if (rests(event) || (isSingle(binding) && !singles())) return;
        event.preventDefault();
        go(act, binding);
      };
    }
  }
  return map;
}
