/** Measures the page as the stylesheets do: larger text reduces the effective width. */

const USUAL_TEXT_PX = 16;

/** Reading the font size forces a layout, so the result is cached across frames. */
const ASK_EVERY_MS = 500;

let asked = { atMs: -Infinity, scale: 1 };

/**
 * Returns the user's text size relative to the default, or 1 if unknown. The value may be up to
 * `maxAgeMs` old.
 */
export function textScale(oldestMs = ASK_EVERY_MS): number {
  const atMs = performance.now();
  if (atMs - asked.atMs < oldestMs) return asked.scale;
  const px = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
  asked = { atMs, scale: px / USUAL_TEXT_PX || 1 };
  return asked.scale;
}

/** Returns the width that `@container page` queries see, in px at the default text size. */
export function pageWidth(): number {
  return window.innerWidth / textScale();
}

/**
 * True on a phone in either orientation, or when large text makes the page effectively that small.
 */
export function isSmallPage(): boolean {
  return pageWidth() < 640 || isSideways();
}

export function isSideways(): boolean {
  return pageWidth() >= 640 && window.innerHeight / textScale() < 480;
}
