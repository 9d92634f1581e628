/**
 * A clicked button keeps the focus, so Space would press it again instead of pausing. This passes
 * Space to the page's shortcuts, unless the user reached the button with the keyboard.
 */
const BUTTON_SELECTOR = 'button, a[href], summary, [role=button], [role=tab]';
/** The page's shortcuts do not apply in these. */
const OVERLAY_SELECTOR = 'dialog, [role=dialog], [role=alertdialog], [role=menu], [role=listbox]';

export function passSpaceToPageAfterClick(): void {
  let isUsingPointer = false;
  let isFocusFromPointer = false;
  const onSpace = (event: KeyboardEvent): void => {
    const { key, target, ctrlKey, metaKey, altKey } = event;
    if (key !== ' ' || ctrlKey || metaKey || altKey || !isFocusFromPointer) return;
    if (!(target instanceof Element) || !target.matches(BUTTON_SELECTOR)) return;
    if (target.closest(OVERLAY_SELECTOR) !== null) return;
    // Some buttons handle keys themselves, so the event must not reach them.
    event.preventDefault();
    event.stopImmediatePropagation();
    document.body.dispatchEvent(new KeyboardEvent(event.type, event));
  };
  const onPointerDown = (): void => {
    isUsingPointer = true;
    isFocusFromPointer = true;
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    isUsingPointer = false;
    if (event.key === 'Tab') isFocusFromPointer = false;
    onSpace(event);
  };
  // Coming back from another window focuses the same element again, which changes nothing.
  let focused: EventTarget | null = null;
  const onFocus = ({ target }: FocusEvent): void => {
    if (target !== focused) isFocusFromPointer = isUsingPointer;
    focused = target;
  };
  window.addEventListener('pointerdown', onPointerDown, true);
  window.addEventListener('keydown', onKeyDown, true);
  window.addEventListener('keyup', onSpace, true);
  window.addEventListener('focusin', onFocus, true);
}
