/** Tests which answers of the host make the page delete its offline copy. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { getCacheName } from '../../lib/offline/cacheNames';
import * as support from '../../lib/offline/serviceWorkerSupport';
import { noticeStore } from '../../state/stores/noticeStore';
import { enableOfflineCaching } from './registerServiceWorker';

const SITE = 'https://example.org/conclave/';
const [EVERY_PATH, PAGE_ONLY] = [/^/, /^\.\/(index\.html)?$/];

beforeEach(() => noticeStore.setState(noticeStore.getInitialState()));
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  noticeStore.setState(noticeStore.getInitialState());
});

it.each([
  ['deletes', 302, EVERY_PATH],
  ['deletes', 308, PAGE_ONLY],
  ['deletes', 404, PAGE_ONLY],
  ['deletes', 410, EVERY_PATH],
  ['deletes', 200, EVERY_PATH],
  ['keeps', 200, PAGE_ONLY],
  ['keeps', 308, /index\.html$/],
  ['keeps', 503, EVERY_PATH],
])(
  '%s the copy if the host returns a page with status %i for %s',
  async (action, status, paths) => {
    const cacheNames = new Set([getCacheName(SITE, 'v1')]);
    const registration = { scope: SITE, unregister: vi.fn(async () => true) };
    vi.spyOn(support, 'getServiceWorkerContainerIfEnabled').mockReturnValue({
      getRegistration: async () => registration,
      register: async () => ({ addEventListener: vi.fn(), update: vi.fn() }),
      addEventListener: vi.fn(),
    } as unknown as ServiceWorkerContainer);
    vi.stubGlobal('window', { location: new URL(SITE) });
    vi.stubGlobal('caches', {
      keys: async () => [...cacheNames],
      delete: async (name: string) => cacheNames.delete(name),
    });
    vi.stubGlobal('fetch', async (path: string, { redirect }: RequestInit) => {
      if (!paths.test(path)) return new Response();
      const headers = { 'Content-Type': 'text/html' };
      if (status < 300 || status >= 400) return new Response(null, { status, headers });
      return redirect === 'manual'
        ? { type: 'opaqueredirect', status: 0, ok: false }
        : new Response(null, { headers });
    });

    await enableOfflineCaching();
    expect([
      cacheNames.size,
      registration.unregister.mock.calls.length,
      noticeStore.getState().notices.map(({ key }) => key),
    ]).toEqual(action === 'deletes' ? [0, 1, ['offline.gone']] : [1, 0, []]);
  },
);
