/**
 * The service worker (`sw.js`), which caches the app for offline use. Each version is precached as
 * a whole and uses content-hashed file names, so a page never mixes two versions. A newer version
 * is downloaded but not served until the user accepts it, or a page needs a file that the host no
 * longer has.
 */

import { fetchWithCacheFallback, getHostedFilesCacheName } from '../../lib/offline/hostedFileCache';
import { getCacheName } from '../../lib/offline/cacheNames';
import { isAssetGone } from '../../lib/isAssetGone';

/** Describes this version of the app. The build injects the values. */
interface BuildManifest {
  readonly name: string;
  /** The entry script that this version's HTML references. */
  readonly script: string;
  /** Assets to precache, excluding the HTML page. */
  readonly files: readonly string[];
  /** Assets to cache when they are first requested. */
  readonly onDemand: readonly string[];
  /** Those of them that writing and running a Python program needs. */
  readonly python: readonly string[];
}

/** The messages that a page can send to the service worker. */
export type ServiceWorkerRequest = 'isThereNewer' | 'take' | 'keepPython';
export type ServiceWorkerReply = 'newer' | 'taken';

/** Minimal service worker types, which the DOM type library does not include. */
interface ExtendableEventLike extends Event {
  waitUntil(until: Promise<unknown>): void;
}
interface FetchEventLike extends ExtendableEventLike {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}
interface ClientLike {
  postMessage(heard: ServiceWorkerReply): void;
}
interface MessageEventLike extends ExtendableEventLike {
  readonly data: ServiceWorkerRequest;
  readonly source: ClientLike | null;
}
interface ServiceWorkerScope {
  readonly VERSION: BuildManifest;
  readonly registration: { readonly scope: string };
  readonly clients: { claim(): Promise<void>; matchAll(): Promise<readonly ClientLike[]> };
  skipWaiting(): Promise<void>;
  addEventListener(name: 'install' | 'activate', heard: (event: ExtendableEventLike) => void): void;
  addEventListener(name: 'fetch', heard: (event: FetchEventLike) => void): void;
  addEventListener(name: 'message', heard: (event: MessageEventLike) => void): void;
}

const worker = globalThis as unknown as ServiceWorkerScope;
const { VERSION } = worker;
/** The URL of the app's folder. */
const { scope } = worker.registration;
const PAGE_URL = `${scope}index.html`;
/** The name of the cache that records which version of the app is being served. */
const ACTIVE_VERSION_CACHE = getCacheName(scope, 'choice');
const HOSTED_FILES_CACHE = getHostedFilesCacheName(scope);

/** Returns the name of the version to serve, or null to serve the host's version. */
async function getActiveVersion(): Promise<string | null> {
  const cache = await caches.open(ACTIVE_VERSION_CACHE);
  return (await cache.match(scope))?.text() ?? null;
}

async function setActiveVersion(name: string): Promise<void> {
  const cache = await caches.open(ACTIVE_VERSION_CACHE);
  await cache.put(scope, new Response(name));
}

const isNewer = async (): Promise<boolean> =>
  ![null, VERSION.name].includes(await getActiveVersion());

/**
 * Fetches this version's HTML. Throws if the host now serves another version or is being
 * redeployed.
 */
async function fetchPage(): Promise<Response> {
  const response = await fetch(PAGE_URL, { cache: 'no-cache' });
  const text = await response.text();
  if (!response.ok || !text.includes(VERSION.script))
    throw new Error('the page belongs to a different version');
  // Copy the response, because browsers reject a redirected response for a navigation.
  return new Response(text, { headers: response.headers });
}

/** Most assets are unchanged between versions. Returns false if no version has this one. */
async function reuseCachedAsset(cache: Cache, file: string): Promise<boolean> {
  const url = scope + file;
  if (!file.startsWith('assets/')) return false;
  if ((await cache.match(url, { ignoreVary: true })) !== undefined) return true;
  const cached = await caches.match(url, { ignoreVary: true });
  if (cached !== undefined) await cache.put(url, cached);
  return cached !== undefined;
}

async function cacheFiles(files: readonly string[]): Promise<void> {
  const cache = await caches.open(getCacheName(scope, VERSION.name));
  const cacheFile = async (file: string): Promise<void> => {
    if (!(await reuseCachedAsset(cache, file))) await cache.add(scope + file);
  };
  await Promise.all(files.map(cacheFile));
}

async function precache(): Promise<void> {
  const cache = await caches.open(getCacheName(scope, VERSION.name));
  await cache.put(PAGE_URL, await fetchPage());
  await cacheFiles(VERSION.files);
  await Promise.all(VERSION.onDemand.map((file) => reuseCachedAsset(cache, file)));
}

/**
 * Deletes the caches of all app versions except the one being served and the one waiting to be
 * accepted.
 */
async function deleteStaleCaches(): Promise<void> {
  const retained = [
    ACTIVE_VERSION_CACHE,
    HOSTED_FILES_CACHE,
    getCacheName(scope, VERSION.name),
    getCacheName(scope, (await getActiveVersion()) ?? ''),
  ];
  const all = await caches.keys();
  const stale = all.filter(
    (name) => name.startsWith(getCacheName(scope, '')) && !retained.includes(name),
  );
  await Promise.all(stale.map((name) => caches.delete(name)));
}

async function servePage(request: Request): Promise<Response> {
  const active = await getActiveVersion();
  if (active === null) {
    const hosted = await fetch(PAGE_URL, { cache: 'no-cache' }).catch(() => null);
    if (hosted?.ok === true) {
      // Another version becomes active when its own service worker is installed.
      if (!(await hosted.text()).includes(VERSION.script)) return fetch(request);
      await setActiveVersion(VERSION.name);
    }
  }
  const cache = await caches.open(getCacheName(scope, active ?? VERSION.name));
  return (await cache.match(PAGE_URL)) ?? fetch(request);
}

/** Falls back to other caches, because a page from an older version may request its own assets. */
async function serveAsset(event: FetchEventLike): Promise<Response> {
  const { request } = event;
  const cacheName = getCacheName(scope, VERSION.name);
  const own = await caches.match(request, { cacheName, ignoreVary: true });
  const cached = own ?? (await caches.match(request, { ignoreVary: true }));
  // The page repeats a failed download in this way, because the cached copy may be damaged.
  const isRetry = request.cache === 'reload' && request.destination === '';
  if (cached !== undefined && !isRetry) return cached;
  const response = await fetch(request);
  // The page is about to reload, and must not get the same version again.
  if (isAssetGone(response)) await caches.delete(ACTIVE_VERSION_CACHE);
  else if (response.ok && VERSION.onDemand.includes(request.url.slice(scope.length)))
    // Waiting for the whole file here would hide the download's progress from the page.
    event.waitUntil((await caches.open(cacheName)).put(request, response.clone()));
  return response;
}

worker.addEventListener('install', (event) => {
  const installed = precache().then(async () => {
    if ((await getActiveVersion()) === null) await setActiveVersion(VERSION.name);
    // Activating at once is safe, because the user still chooses which version is served.
    await worker.skipWaiting();
  });
  event.waitUntil(installed);
});

worker.addEventListener('activate', (event) => {
  const activate = async (): Promise<void> => {
    await Promise.all([worker.clients.claim(), deleteStaleCaches()]);
    if (!(await isNewer())) return;
    for (const client of await worker.clients.matchAll()) client.postMessage('newer');
  };
  event.waitUntil(activate());
});

worker.addEventListener('message', (event) => {
  const { data, source } = event;
  if (data === 'keepPython') return event.waitUntil(cacheFiles(VERSION.python));
  const done =
    data === 'take'
      ? setActiveVersion(VERSION.name).then(() => source?.postMessage('taken'))
      : isNewer().then((newer) => newer && source?.postMessage('newer'));
  event.waitUntil(done);
});

worker.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET') return;
  // Handle the page's requests for hosted lesson files, which can be anywhere on the host, as in
  // `?lesson=../course/week1.json`.
  if (request.mode === 'same-origin' && request.destination === '')
    return event.respondWith(fetchWithCacheFallback(request, scope));
  if (!request.url.startsWith(scope)) return;
  const path = request.url.slice(scope.length).replace(/[?#].*$/s, '');
  if (path === '' || path === 'index.html') event.respondWith(servePage(request));
  else if (path.startsWith('assets/') || VERSION.files.includes(path))
    event.respondWith(serveAsset(event));
});
