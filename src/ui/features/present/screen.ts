/** The screen of the room: filled where the browser allows it, and everything on it as large as the screen is. */
import { roomScale } from '../stage/unit';

/** A window was opened: browsers then leave the full screen by themselves, and nobody wants to leave the mode. */
let isExcused = false;
/** The page itself has asked to leave it; the mode may be entered again before the browser is through. */
let isLeaving = false;

/** The whole screen, where the browser has one to give; present mode works without it. */
export async function fillScreen(): Promise<void> {
  try {
    await document.documentElement.requestFullscreen({ navigationUI: 'hide' });
    // Where a browser has it: Esc then lets go of one thing at a time, held down it leaves.
    const { keyboard } = navigator as { keyboard?: { lock?(keys: string[]): Promise<void> } };
    await keyboard?.lock?.(['Escape']);
  } catch {
    // A frame or a phone that does not allow it: the page itself is large.
  }
}

export async function leaveScreen(): Promise<void> {
  isLeaving = true;
  try {
    if (document.fullscreenElement !== null) await document.exitFullscreen();
  } catch {
    // It was left already.
  }
  isLeaving = false;
}

/** The screen is filled again at the next press: only then do browsers allow it. */
export function fillAtNextPress(): void {
  const moves = ['keydown', 'pointerdown'] as const;
  const fill = (): void => {
    for (const move of moves) window.removeEventListener(move, fill, true);
    void fillScreen();
  };
  for (const move of moves) window.addEventListener(move, fill, true);
}

/** Opens a window beside the one that the room sees; null if the browser has blocked it. */
export function openBeside(address: string, name: string): Window | null {
  isExcused = document.fullscreenElement !== null;
  return window.open(address, name, 'popup,width=1100,height=760');
}

/** Says when the browser's own way out of the full screen was taken; returns what stops it. */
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

/** Sets all text larger on a larger screen; returns what sets it back. */
export function enlarge(): () => void {
  const { style } = document.documentElement;
  let size = '';
  const fit = (): void => {
    const fitting = `${100 * roomScale()}%`;
    if (fitting === size) return;
    size = fitting;
    style.fontSize = size;
    // Whoever has measured text measures it anew.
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
