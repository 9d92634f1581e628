/**
 * Keys of a lecture: what clickers and keyboards send for on, back and a black screen. They work in the window that the
 * room sees and in the lecturer's own.
 */

/** `pause`: stops what plays, else it is `on`; `start`: a clicker's key for the start of a show. */
export type Click = 'on' | 'back' | 'pause' | 'dark' | 'start';

const CLICKS: { readonly [key: string]: Click } = {
  PageDown: 'on',
  ArrowRight: 'on',
  ArrowDown: 'on',
  Enter: 'on',
  ' ': 'pause',
  PageUp: 'back',
  ArrowLeft: 'back',
  ArrowUp: 'back',
  Backspace: 'back',
  '.': 'dark',
  b: 'dark',
  B: 'dark',
  // It starts the show of other programs, and would load this page anew.
  F5: 'start',
};

/** What means something to whoever walks through the page by Tab. */
const WALKED = /^( |Enter|Arrow|Backspace)/;

const TYPED = 'input, textarea, select, [contenteditable=true], [role=dialog], [role=menu]';

/** Hears the clicks in this window; those that `go` does not want (false) stay what they are. Returns what stops it. */
export function hearClicks(go: (click: Click) => boolean): () => void {
  // A button that was pressed with the mouse keeps the focus, and a clicker is not meant for it.
  let isWalking = false;
  const onPointer = (): void => {
    isWalking = false;
  };
  const onKey = (event: KeyboardEvent): void => {
    const { key, target, altKey, ctrlKey, metaKey } = event;
    if (key === 'Tab') isWalking = true;
    const click = CLICKS[key];
    if (click === undefined || altKey || ctrlKey || metaKey || event.defaultPrevented) return;
    if (event.shiftKey && key !== 'F5') return;
    const element = target instanceof Element && target !== document.body ? target : null;
    if (element?.closest(TYPED)) return;
    if (element !== null && isWalking && WALKED.test(key)) return;
    if (!go(click)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    if (element instanceof HTMLElement && WALKED.test(key)) element.blur();
  };
  // Before the keys of the page.
  window.addEventListener('keydown', onKey, true);
  window.addEventListener('pointerdown', onPointer, true);
  return () => {
    window.removeEventListener('keydown', onKey, true);
    window.removeEventListener('pointerdown', onPointer, true);
  };
}
