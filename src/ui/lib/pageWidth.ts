/** Measures the page as the stylesheets do: larger text reduces the effective width. */

const DEFAULT_FONT_SIZE_PX = 16;

/** Reading the font size forces a layout, so the result is cached across frames. */
const CACHE_MS = 500;

let cached = { atMs: -Infinity, scale: 1 };

/**
 * Returns the user's text size relative to the default, or 1 if unknown. The value may be up to
 * `maxAgeMs` old.
 */
export function getTextScale(maxAgeMs = CACHE_MS): number {
  const atMs = performance.now();
  if (atMs - cached.atMs < maxAgeMs) return cached.scale;
  const px = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
  cached = { atMs, scale: px / DEFAULT_FONT_SIZE_PX || 1 };
  return cached.scale;
}

/** Returns the width that `@container page` queries see, in px at the default text size. */
export function getPageWidthAdjustedForTextSize(): number {
  return window.innerWidth / getTextScale();
}

/**
 * True on a phone in either orientation, or when large text makes the page effectively that small.
 */
export function isSmallPage(): boolean {
  return getPageWidthAdjustedForTextSize() < 640 || isLandscapePhone();
}

function isLandscapePhone(): boolean {
  return getPageWidthAdjustedForTextSize() >= 640 && window.innerHeight / getTextScale() < 480;
}
