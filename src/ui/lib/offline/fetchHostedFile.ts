/** Loads a file from the app's host, so that it is also available offline. */
import { fetchWithCacheFallback } from './hostedFileCache';
import { getAppFolderUrl, getServiceWorkerContainerIfEnabled } from './serviceWorkerSupport';

export function fetchHostedFile(url: URL): Promise<Response> {
  const request = new Request(url, { mode: 'same-origin' });
  // The service worker caches these requests, but it does not control the page yet on the first visit.
  const isUncontrolled = getServiceWorkerContainerIfEnabled()?.controller === null;
  return isUncontrolled ? fetchWithCacheFallback(request, getAppFolderUrl()) : fetch(request);
}
