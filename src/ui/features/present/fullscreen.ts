/** Fullscreen handling and text scaling for presentation mode. */
import { getPresentationScreenScale } from '../../state/context/stageScale';

/** Opening a popup makes browsers exit fullscreen, which must not end presentation mode. */
let isExitExpected = false;
/**
 * True while the app's own exit request is pending. Presentation mode may be reentered before it
 * completes.
 */
let isLeaving = false;

/** Enters fullscreen if possible. Presentation mode also works without it. */
export async function enterFullscreen(): Promise<void> {
  try {
    await document.documentElement.requestFullscreen({ navigationUI: 'hide' });
    // Where supported, use Keyboard Lock so that the app receives Escape. Holding Escape still
    // exits fullscreen.
    const { keyboard } = navigator as { keyboard?: { lock?(keys: string[]): Promise<void> } };
    await keyboard?.lock?.(['Escape']);
  } catch {
    // Some iframes and phones forbid fullscreen. The page is still enlarged.
  }
}

export async function exitFullscreen(): Promise<void> {
  isLeaving = true;
  try {
    if (document.fullscreenElement !== null) await document.exitFullscreen();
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
  const eventTypes = ['keydown', 'pointerdown'] as const;
  const fill = (): void => {
    for (const eventType of eventTypes) window.removeEventListener(eventType, fill, true);
    void enterFullscreen();
  };
  for (const eventType of eventTypes) window.addEventListener(eventType, fill, true);
}

/** Returns null if the browser blocks the popup. */
export function openPopupWindow(url: string, name: string): Window | null {
  isExitExpected = document.fullscreenElement !== null;
  return window.open(url, name, 'popup,width=1100,height=760');
}

/**
 * Calls `onExit` when the user leaves fullscreen through the browser. Returns a function that stops
 * watching.
 */
export function watchFullscreenExit(onExit: () => void): () => void {
  let wasFullscreen = document.fullscreenElement !== null && !isLeaving;
  const handleChange = (): void => {
    const isFullscreen = document.fullscreenElement !== null;
    if (wasFullscreen && !isFullscreen) {
      if (isExitExpected) enterFullscreenOnNextInput();
      else onExit();
      isExitExpected = false;
    }
    wasFullscreen = isFullscreen;
  };
  document.addEventListener('fullscreenchange', handleChange);
  return () => document.removeEventListener('fullscreenchange', handleChange);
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
