/** Network-first caching of files that the host serves next to the app, such as the lesson named by `?lesson=`. */
import { getCacheName } from './cacheNames';

/** The name of the cache for the app in `folder`. */
export const getHostedFilesCacheName = (folder: string): string => getCacheName(folder, 'lessons');

/** True if the host says that the file does not exist. Any other error may be temporary. */
export const isNotFoundResponse = ({ status }: Response): boolean =>
  status === 404 || status === 410;

/** Fetches a file and caches it. Falls back to the cached copy while the host is unreachable or failing. */
export async function fetchWithCacheFallback(request: Request, folder: string): Promise<Response> {
  // Storage can be blocked or full. The file is then only unavailable offline.
  const cache = await caches.open(getHostedFilesCacheName(folder)).catch(() => null);
  const cached = await cache?.match(request, { ignoreVary: true });
  try {
    const response = await fetch(request);
    if (isNotFoundResponse(response)) {
      await cache?.delete(request, { ignoreVary: true });
      return response;
    }
    if (!response.ok) return cached ?? response;
    // An HTML response is not the requested file: after a redirect it is a login or maintenance
    // page, and otherwise the host's "not found" page.
    const isHtml = /^\s*</.test(await response.clone().text());
    if (isHtml) return response.redirected ? (cached ?? response) : response;
    await cache?.put(request, response.clone()).catch(() => null);
    return response;
  } catch (error) {
    if (cached === undefined) throw error;
    return cached;
  }
}
