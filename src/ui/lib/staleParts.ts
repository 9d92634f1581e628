/**
 * Handles chunks that are missing because a new version was deployed after the page loaded. The
 * page reloads once and keeps the run's position. If that does not help, it only shows an error.
 */
import { isReloadTried, noteReload } from './storage';

let isAhead = false;

/** Loads chunks before they are needed. A failure here does not trigger a reload. */
export async function fetchingAhead(parts: readonly (() => Promise<unknown>)[]): Promise<void> {
  isAhead = true;
  const all = await Promise.allSettled(parts.map((part) => part()));
  isAhead = false;
  // All chunks loaded, so allow one more reload for a future deployment.
  if (all.every(({ status }) => status === 'fulfilled')) noteReload(false);
}

/** Reloads the page at most once. Does nothing offline, where the reload would fail. */
export function reloadOnce(): void {
  if (!navigator.onLine || isReloadTried()) return;
  // Reload only if the attempt could be recorded. Otherwise the page could reload forever.
  if (noteReload(true)) window.location.reload();
}

/** Reloads the page when a chunk fails to load, unless the chunk was only being prefetched. */
export function reloadForStaleParts(): void {
  window.addEventListener('vite:preloadError', () => {
    if (!isAhead) reloadOnce();
  });
}
