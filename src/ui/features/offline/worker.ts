/**
 * Keeps the page on the device, so that it opens without a network. All files of a version are fetched together, and the
 * page of a version asks only for files of its own, whose names hold their content: so no page is ever made of two
 * versions. A newer one is fetched and waits until somebody takes it. This file is `sw.js` beside the page.
 */

import { fetchWithCache, getHostedFilesCache } from './hostedFiles';
import { storeOf } from './storeNames';

/** What the build says of itself. */
interface Version {
  readonly name: string;
  /** The script that the page of this version names. */
  readonly script: string;
  /** All that the page may ever ask for, beside itself. */
  readonly files: readonly string[];
}

/** What pages say to the worker, and what they hear from it. */
export type Said = 'isThereNewer' | 'take';
export type Heard = 'newer' | 'taken';

/** Of the worker's own world, which the types of a page do not know. */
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
/** The folder of the page. */
const { scope } = worker.registration;
const PAGE = `${scope}index.html`;
/** Which version opens, and the lessons that were opened from beside the page. */
const CHOICE = storeOf(scope, 'choice');
const LESSONS = getHostedFilesCache(scope);

/** The name of the version that opens; null: none was ever kept. */
async function chosen(): Promise<string | null> {
  const choice = await caches.open(CHOICE);
  return (await choice.match(scope))?.text() ?? null;
}

async function choose(name: string): Promise<void> {
  const choice = await caches.open(CHOICE);
  await choice.put(scope, new Response(name));
}

const isNewer = async (): Promise<boolean> => (await chosen()) !== VERSION.name;

/** Fetches the page of this version. Throws if the host has another one by now, or is in the middle of a change. */
async function fetchPage(): Promise<Response> {
  const answer = await fetch(PAGE, { cache: 'no-cache' });
  const text = await answer.text();
  if (!answer.ok || !text.includes(VERSION.script))
    throw new Error('the page belongs to a different version');
  // Made anew: an answer that came from another address may not stand for a page.
  return new Response(text, { headers: answer.headers });
}

async function keep(): Promise<void> {
  const store = await caches.open(storeOf(scope, VERSION.name));
  await store.put(PAGE, await fetchPage());
  const keepFile = async (file: string): Promise<void> => {
    const url = scope + file;
    // Most files of a new version are those of the old.
    const known = file.startsWith('assets/') ? await caches.match(url) : undefined;
    if (known === undefined) await store.add(url);
    else await store.put(url, known);
  };
  await Promise.all(VERSION.files.map(keepFile));
}

/** What neither opens nor waits goes. Until then pages that were open go on with the files of their own version. */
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

/** A page of an older version may ask for a file of its own. */
async function asset(request: Request): Promise<Response> {
  const cacheName = storeOf(scope, VERSION.name);
  const own = await caches.match(request, { cacheName, ignoreVary: true });
  return own ?? (await caches.match(request, { ignoreVary: true })) ?? fetch(request);
}

worker.addEventListener('install', (event) => {
  const installed = keep().then(async () => {
    if ((await chosen()) === null) await choose(VERSION.name);
    // This script may change at any time: what opens is the choice of the reader all the same.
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
