/** Fullscreen handling and text scaling for presentation mode. */
import { roomScale } from '../stage/unit';

/** Opening a popup makes browsers exit fullscreen, which must not end presentation mode. */
let isExcused = false;
/**
 * True while the app's own exit request is pending. Presentation mode may be reentered before it
 * completes.
 */
let isLeaving = false;

/** Enters fullscreen if possible. Presentation mode also works without it. */
export async function fillScreen(): Promise<void> {
  try {
    await document.documentElement.requestFullscreen({ navigationUI: 'hide' });
    // Where Keyboard Lock is supported, Escape closes one thing at a time, and holding it exits
    // fullscreen.
    const { keyboard } = navigator as { keyboard?: { lock?(keys: string[]): Promise<void> } };
    await keyboard?.lock?.(['Escape']);
  } catch {
    // Some iframes and phones forbid fullscreen. The page is still enlarged.
  }
}

export async function leaveScreen(): Promise<void> {
  isLeaving = true;
  try {
    if (document.fullscreenElement !== null) await document.exitFullscreen();
  } catch {
    // Fullscreen has already ended.
  }
  isLeaving = false;
}

/** Browsers only allow fullscreen in response to user input. */
export function fillAtNextPress(): void {
  const moves = ['keydown', 'pointerdown'] as const;
  const fill = (): void => {
    for (const move of moves) window.removeEventListener(move, fill, true);
    void fillScreen();
  };
  for (const move of moves) window.addEventListener(move, fill, true);
}

/** Returns null if the browser blocks the popup. */
export function openBeside(address: string, name: string): Window | null {
  isExcused = document.fullscreenElement !== null;
  return window.open(address, name, 'popup,width=1100,height=760');
}

/**
 * Calls `onExit` when the user leaves fullscreen through the browser. Returns a function that stops
 * watching.
 */
export function watchScreen(left: () => void): () => void {
  let filled = document.fullscreenElement !== null && !isLeaving;
  const onScreen = (): void => {
    const fills = document.fullscreenElement !== null;
    if (filled && !fills) {
      if (isExcused) fillAtNextPress();
      else left();
      isExcused = false;
    }
    filled = fills;
  };
  document.addEventListener('fullscreenchange', onScreen);
  return () => document.removeEventListener('fullscreenchange', onScreen);
}

/** Scales the root font size with the screen size. Returns a function that restores it. */
export function enlarge(): () => void {
  const { style } = document.documentElement;
  let size = '';
  const fit = (): void => {
    const fitting = `${100 * roomScale()}%`;
    if (fitting === size) return;
    size = fitting;
    style.fontSize = size;
    // Makes components that measure text measure it again.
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
