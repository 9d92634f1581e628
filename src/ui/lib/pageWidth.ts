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

/** The size classes that select the page's grid. */
export interface PageSize {
  readonly width: 'phone' | 'medium' | 'wide';
  /** `short` is a phone in landscape, or a laptop at 200% zoom. */
  readonly height: 'short' | 'low' | 'medium' | 'tall';
}

/** Takes the size in px at the default text size. */
export function classifyPageSize(width: number, height: number): PageSize {
  const isShort = height < 480 && width > height;
  return {
    width: width < 640 ? 'phone' : width < 1024 ? 'medium' : 'wide',
    height: isShort ? 'short' : height < 700 ? 'low' : height < 768 ? 'medium' : 'tall',
  };
}

/**
 * True on a phone in either orientation, or when large text makes the page effectively that small.
 */
export function isSmallPage(): boolean {
  const scale = getTextScale();
  const { width, height } = classifyPageSize(window.innerWidth / scale, window.innerHeight / scale);
  return width === 'phone' || height === 'short';
}
