/**
 * Handles chunks that are missing because a new version was deployed after the page loaded. The
 * page reloads once and keeps the run's position. If that does not help, it only shows an error.
 */
import { isScormPackage, isSingleFileBuild } from './detectHosting';
import { isAssetGone } from './isAssetGone';
import { createStoredText } from './storedStore';

const reloadedStore = createStoredText('reloaded', 'tab');
let isPrefetching = false;

/** Loads chunks before they are needed. A failure here does not trigger a reload. */
export async function prefetchChunks(loaders: readonly (() => Promise<unknown>)[]): Promise<void> {
  isPrefetching = true;
  // Starting a load adds a link for each of its imports, so starting all in one task would delay a frame.
  const results = await Promise.allSettled(
    loaders.map((load) => new Promise((resolve) => setTimeout(() => resolve(load())))),
  );
  isPrefetching = false;
  // All chunks loaded, so allow one more reload for a future deployment.
  if (results.every(({ status }) => status === 'fulfilled')) reloadedStore.clear();
}

/** The service worker does not answer HEAD requests. Resolves to null if the host is unreachable. */
const probeHost = (url: string): Promise<Response | null> =>
  fetch(url, { method: 'HEAD', cache: 'no-store' }).catch(() => null);

/** Reloads the page at most once. Does nothing if the server is unreachable, or in a SCORM package, whose session it would end. */
export async function reloadPageOnce(): Promise<void> {
  if (isScormPackage || !navigator.onLine) return;
  const response = await probeHost(window.location.href);
  if (response === null || reloadedStore.readShared() !== null) return;
  // Reload only if the attempt could be recorded. Otherwise the page could reload forever.
  if (reloadedStore.save('yes')) window.location.reload();
}

/** For a failure that may or may not come from a deployment, such as a worker's. */
export async function reloadIfAssetIsGone(url: string): Promise<void> {
  if (isSingleFileBuild) return;
  const response = await probeHost(url);
  if (response !== null && isAssetGone(response)) await reloadPageOnce();
}

/** Reloads the page when a chunk fails to load, unless the chunk was only being prefetched. */
export function reloadOnStaleChunk(): void {
  window.addEventListener('vite:preloadError', () => {
    if (!isPrefetching) void reloadPageOnce();
  });
}
