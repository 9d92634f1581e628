/**
 * Keys of the page in general: how they are written, where they rest (fields, lists, menus, sliders), how
 * they are bound. Which there are is said in `state/actions/pageActs.ts`.
 */

/** The keys of something that can be done. Bindings are in tinykeys' words. */
export interface Keyed {
  /** Any of them does it. The first is written on buttons, the second beside it on the help sheet. */
  readonly keys: readonly string[];
  /** Bindings that do the same and are told nowhere. */
  readonly aliases?: readonly string[];
  /** Written instead of the first key, for a row of them. */
  readonly shown?: string;
}

/** The keys of something, written. */
export interface Shortcut {
  /** As written on the help sheet and on buttons. */
  readonly shown: string;
  /** Another key that does the same; written on the sheet only. */
  readonly also: string;
  /** As `aria-keyshortcuts` wants it. */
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

/** The keys that are pressed together. */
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

/** A letter, digit or sign without a modifier but Shift: can be switched off (WCAG 2.1.4). */
export function isSingle(binding: string): boolean {
  return /^(Shift\+)?(.|Digit\d|Numpad\w+)$/.test(binding);
}

/** What is asked about a key press: enough to decide whether the page's keys rest. */
export interface Pressed {
  readonly key: string;
  readonly defaultPrevented: boolean;
  readonly isComposing: boolean;
  /** True if the focused element or one around it matches the selector. */
  readonly within: (selector: string) => boolean;
}

const FIELDS =
  'input:not([type=checkbox]):not([type=radio]), textarea, select:not([data-chosen]), [contenteditable=true], [role=slider], [role=listbox], [role=menu], [role=combobox], [role=textbox], [role=spinbutton]';
const ARROWED = '[role=tablist], [role=radiogroup], [role=grid], [role=tree]';
const PRESSED =
  'input[type=checkbox], input[type=radio], button, a[href], summary, [role=tab], [role=switch], [role=option]';

/** True if the page leaves this key press to the element that has the focus. */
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
 * The map tinykeys takes. `go` does what a key of `acts` means. `rests` is asked at each press, `singles`
 * whether single letters are on.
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
