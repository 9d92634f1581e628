/** Closes a sheet in which something was chosen. */
import { pageStore } from '../stores/pageStore';

/**
 * The focus goes to the caption, not back to the button that opened the sheet: keys mean the page again, and what
 * happens is read aloud from there.
 */
export function leaveSheet(): void {
  pageStore.setState({ dialog: null });
  // The sheet is gone by then, and has not given the focus back yet.
  requestAnimationFrame(() => {
    const isFree = document.activeElement === document.body && pageStore.getState().dialog === null;
    if (isFree) document.querySelector<HTMLElement>('.caption')?.focus({ preventScroll: true });
  });
}
