/**
 * The service worker (`sw.js`), which caches the app for offline use. Each version is precached as
 * a whole and uses content-hashed file names, so a page never mixes two versions. A newer version
 * is downloaded but not served until the user accepts it.
 */

import { fetchWithCache, getHostedFilesCache } from './hostedFiles';
import { storeOf } from './storeNames';

/** Injected by the build. */
interface Version {
  readonly name: string;
  /** The entry script that this version's HTML references. */
  readonly script: string;
  /** Assets to precache, excluding the HTML page. */
  readonly files: readonly string[];
}

/** Messages from a page to the service worker. The replies are listed below. */
export type Said = 'isThereNewer' | 'take';
export type Heard = 'newer' | 'taken';

/** Minimal service worker types, which the DOM type library does not include. */
interface Lasting extends Event {
  waitUntil(until: Promise<unknown>): void;
}
interface Asking extends Lasting {
  readonly request: Request;
  respondWith(answer: Promise<Response>): void;
}
interface Teller {
  postMessage(heard: Heard): void;
}
interface Telling extends Lasting {
  readonly data: Said;
  readonly source: Teller | null;
}
interface Worker {
  readonly VERSION: Version;
  readonly registration: { readonly scope: string };
  readonly clients: { claim(): Promise<void>; matchAll(): Promise<readonly Teller[]> };
  skipWaiting(): Promise<void>;
  addEventListener(name: 'install' | 'activate', heard: (event: Lasting) => void): void;
  addEventListener(name: 'fetch', heard: (event: Asking) => void): void;
  addEventListener(name: 'message', heard: (event: Telling) => void): void;
}

const worker = globalThis as unknown as Worker;
const { VERSION } = worker;
/** The URL of the app's folder. */
const { scope } = worker.registration;
const PAGE = `${scope}index.html`;
/** One cache records the active version. The other holds hosted lesson files. */
const CHOICE = storeOf(scope, 'choice');
const LESSONS = getHostedFilesCache(scope);

/** Returns the name of the version to serve, or null before the first installation. */
async function chosen(): Promise<string | null> {
  const choice = await caches.open(CHOICE);
  return (await choice.match(scope))?.text() ?? null;
}

async function choose(name: string): Promise<void> {
  const choice = await caches.open(CHOICE);
  await choice.put(scope, new Response(name));
}

const isNewer = async (): Promise<boolean> => (await chosen()) !== VERSION.name;

/**
 * Fetches this version's HTML. Throws if the host now serves another version or is being
 * redeployed.
 */
async function fetchPage(): Promise<Response> {
  const answer = await fetch(PAGE, { cache: 'no-cache' });
  const text = await answer.text();
  if (!answer.ok || !text.includes(VERSION.script))
    throw new Error('the page belongs to a different version');
  // Copy the response, because browsers reject a redirected response for a navigation.
  return new Response(text, { headers: answer.headers });
}

async function keep(): Promise<void> {
  const store = await caches.open(storeOf(scope, VERSION.name));
  await store.put(PAGE, await fetchPage());
  const keepFile = async (file: string): Promise<void> => {
    const url = scope + file;
    // Most assets are unchanged between versions, so reuse the cached copies.
    const known = file.startsWith('assets/') ? await caches.match(url) : undefined;
    if (known === undefined) await store.add(url);
    else await store.put(url, known);
  };
  await Promise.all(VERSION.files.map(keepFile));
}

/**
 * Deletes the caches of all but the active and the pending version. Until then, open pages keep
 * using their own version's files.
 */
async function tidy(): Promise<void> {
  const stay = [
    CHOICE,
    LESSONS,
    storeOf(scope, VERSION.name),
    storeOf(scope, (await chosen()) ?? ''),
  ];
  const all = await caches.keys();
  const gone = all.filter((name) => name.startsWith(storeOf(scope, '')) && !stay.includes(name));
  await Promise.all(gone.map((name) => caches.delete(name)));
}

async function page(request: Request): Promise<Response> {
  const store = await caches.open(storeOf(scope, (await chosen()) ?? ''));
  return (await store.match(PAGE)) ?? fetch(request);
}

/** Falls back to other caches, because a page from an older version may request its own assets. */
async function asset(request: Request): Promise<Response> {
  const cacheName = storeOf(scope, VERSION.name);
  const own = await caches.match(request, { cacheName, ignoreVary: true });
  return own ?? (await caches.match(request, { ignoreVary: true })) ?? fetch(request);
}

worker.addEventListener('install', (event) => {
  const installed = keep().then(async () => {
    if ((await chosen()) === null) await choose(VERSION.name);
    // Activating at once is safe, because the user still chooses which version is served.
    await worker.skipWaiting();
  });
  event.waitUntil(installed);
});

worker.addEventListener('activate', (event) => {
  const told = async (): Promise<void> => {
    await Promise.all([worker.clients.claim(), tidy()]);
    if (!(await isNewer())) return;
    for (const client of await worker.clients.matchAll()) client.postMessage('newer');
  };
  event.waitUntil(told());
});

worker.addEventListener('message', (event) => {
  const { data, source } = event;
  const done =
    data === 'take'
      ? choose(VERSION.name).then(() => source?.postMessage('taken'))
      : isNewer().then((newer) => newer && source?.postMessage('newer'));
  event.waitUntil(done);
});

worker.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET') return;
  // The page's own `fetch` of a hosted file, which can be anywhere on the host: `?lesson=../course/week1.json`.
  if (request.mode === 'same-origin' && request.destination === '')
    return event.respondWith(fetchWithCache(request, scope));
  if (!request.url.startsWith(scope)) return;
  const path = request.url.slice(scope.length).replace(/[?#].*$/s, '');
  if (path === '' || path === 'index.html') event.respondWith(page(request));
  else if (path.startsWith('assets/') || VERSION.files.includes(path))
    event.respondWith(asset(request));
});
