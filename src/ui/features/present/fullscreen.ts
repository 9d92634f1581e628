/** Fullscreen handling and text scaling for presentation mode. */
import { getPresentationScreenScale } from '../../state/context/stageScale';
import { notesWindow } from './notesWindow';
import { isPresenting } from '../../state/stores/presentationStore';

/**
 * True while the app's own exit request is pending. Presentation mode may be reentered before it
 * completes.
 */
let isLeaving = false;
let isAwaitingInput = false;

/** Enters fullscreen if possible. Presentation mode also works without it. */
export async function enterFullscreen(): Promise<void> {
  isAwaitingInput = false;
  try {
    await document.documentElement.requestFullscreen({ navigationUI: 'hide' });
    // The input that restored fullscreen may also have ended the presentation.
    if (!isPresenting()) return await exitFullscreen();
    // Where supported, use Keyboard Lock so that the app receives Escape. Holding Escape still
    // exits fullscreen.
    const { keyboard } = navigator as { keyboard?: { lock?(keys: string[]): Promise<void> } };
    await keyboard?.lock?.(['Escape']);
  } catch {
    // Some iframes and phones forbid fullscreen. The page is still enlarged.
  }
}

export const isFullscreen = (): boolean => Boolean(document.fullscreenElement);

export async function exitFullscreen(): Promise<void> {
  isLeaving = true;
  try {
    if (isFullscreen()) await document.exitFullscreen();
  } catch {
    // Fullscreen has already ended.
  }
  isLeaving = false;
}

/**
 * Enters fullscreen on the next key press or click, because browsers only allow fullscreen in
 * response to user input.
 */
export function enterFullscreenOnNextInput(): void {
  isAwaitingInput = true;
}

function handleInput(event: Event): void {
  if (isAwaitingInput && !('key' in event && event.key === 'Escape')) void enterFullscreen();
}

function pressEscape(): void {
  const init = { key: 'Escape', code: 'Escape', bubbles: true, cancelable: true };
  for (const type of ['keydown', 'keyup'])
    document.activeElement?.dispatchEvent(new KeyboardEvent(type, init));
}

/**
 * The presentation goes on when fullscreen ends. Fullscreen returns only if the user meant something
 * else: to open the notes, or to close a dialog or menu with an Escape that the browser took.
 * Returns a function that stops watching.
 */
export function watchFullscreenExit(): () => void {
  const handleChange = (): void => {
    if (isFullscreen() || isLeaving) return;
    const hasPopup = document.querySelector('[role=dialog], dialog[open], [role=menu]') !== null;
    if (notesWindow.isEndingFullscreen) enterFullscreenOnNextInput();
    else if (hasPopup) {
      pressEscape();
      enterFullscreenOnNextInput();
    }
    notesWindow.isEndingFullscreen = false;
  };
  const listening = new AbortController();
  const { signal } = listening;
  document.addEventListener('fullscreenchange', handleChange, { signal });
  // These must be added before the clicker's listener, which hides its keys from later ones.
  for (const type of ['keydown', 'pointerdown'])
    window.addEventListener(type, handleInput, { capture: true, signal });
  return () => listening.abort();
}

/** Scales the root font size with the screen size. Returns a function that restores it. */
export function scaleTextToScreen(): () => void {
  const { style } = document.documentElement;
  let size = '';
  const fit = (): void => {
    const fitting = `${100 * getPresentationScreenScale()}%`;
    if (fitting === size) return;
    size = fitting;
    style.fontSize = size;
    // Fire a resize event, so that components measure their text again.
    window.dispatchEvent(new Event('resize'));
  };
  fit();
  window.addEventListener('resize', fit);
  return () => {
    window.removeEventListener('resize', fit);
    style.fontSize = '';
    window.dispatchEvent(new Event('resize'));
  };
}
