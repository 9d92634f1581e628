/**
 * Maps the keys that presentation clickers and keyboards send to next, back and black screen. They
 * work in both the audience window and the presenter's window.
 */

/**
 * `on` means next. `pause` pauses playback, or else acts as `on`. `start` is a clicker's "start
 * slide show" key.
 */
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
  // F5 starts the slide show in presentation software, and would otherwise reload this page.
  F5: 'start',
};

/** Keys that belong to the focused control when the user navigates with Tab. */
const WALKED = /^( |Enter|Arrow|Backspace)/;

const TYPED = 'input, textarea, select, [contenteditable=true], [role=dialog], [role=menu]';

/**
 * Listens for clicker keys in this window. If `handler` returns false, the key keeps its normal
 * behavior. Returns a function that removes the listeners.
 */
export function hearClicks(go: (click: Click) => boolean): () => void {
  // A button clicked with the mouse keeps focus, but clicker keys should not activate it.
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
  // Use the capture phase to run before the global shortcuts.
  window.addEventListener('keydown', onKey, true);
  window.addEventListener('pointerdown', onPointer, true);
  return () => {
    window.removeEventListener('keydown', onKey, true);
    window.removeEventListener('pointerdown', onPointer, true);
  };
}
