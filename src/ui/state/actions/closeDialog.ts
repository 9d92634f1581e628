/** Closes a dialog after the user has made a choice in it. */
import { pageStore } from '../stores/globalUiStore';

/**
 * Focuses the caption rather than the button that opened the dialog, so that shortcuts work again
 * and screen readers announce what happens next.
 */
export function closeDialogAndFocusCaption(): void {
  pageStore.setState({ dialog: null });
  // By the next frame, the dialog has unmounted but has not yet restored focus.
  requestAnimationFrame(() => {
    const isFocusUnclaimed =
      document.activeElement === document.body && pageStore.getState().dialog === null;
    if (isFocusUnclaimed)
      document.querySelector<HTMLElement>('.caption')?.focus({ preventScroll: true });
  });
}
