/**
 * Registers the service worker that caches the app for offline use, and asks the user before
 * switching to a newer version.
 */
import { showNotice } from '../../state/stores/noticeStore';
import { pageStore } from '../../state/stores/globalUiStore';
import { offlineTexts } from '../../../i18n/en/offline';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { getTrustedScriptUrl } from '../../lib/workers/trustedTypesPolicy';
import { isNotFoundResponse } from '../../lib/offline/hostedFileCache';
import { getCacheName } from '../../lib/offline/cacheNames';
import {
  getAppFolderUrl,
  getServiceWorkerContainerIfEnabled,
} from '../../lib/offline/serviceWorkerSupport';
import type { ServiceWorkerReply, ServiceWorkerRequest } from './worker';

registerUiTranslations(offlineTexts);

/**
 * Requests a path from the host, bypassing the service worker, which handles only GET requests.
 * Resolves to null if the host is unreachable.
 */
const probe = (path: string): Promise<Response | null> =>
  fetch(path, { method: 'HEAD', cache: 'no-store', redirect: 'manual' }).catch(() => null);

/**
 * Browsers hide the status code of a redirect, so a temporary redirect also counts as the app
 * having moved.
 */
const isMovedOrMissing = (response: Response | null): boolean =>
  response !== null && (response.type === 'opaqueredirect' || isNotFoundResponse(response));

/** True if the host no longer serves the app here. An outage does not count. */
async function isAppGoneFromHost(): Promise<boolean> {
  const script = await probe('./sw.js');
  // Some hosts answer every unknown path with their own home page.
  const isHtml =
    script?.ok === true && script.headers.get('Content-Type')?.includes('html') === true;
  if (isHtml || isMovedOrMissing(script)) return true;
  // Many hosts serve only one of these two URLs and redirect the other one to it.
  return isMovedOrMissing(await probe('./')) && isMovedOrMissing(await probe('./index.html'));
}

/** Deletes the offline copy, which would otherwise hide what the host serves at this URL now. */
async function deleteOfflineCopy(serviceWorker: ServiceWorkerContainer): Promise<void> {
  const folder = getAppFolderUrl();
  const registration = await serviceWorker.getRegistration();
  const wasCached = registration?.scope === folder && (await registration.unregister());
  const names = (await caches.keys()).filter((name) => name.startsWith(getCacheName(folder, '')));
  await Promise.all(names.map((name) => caches.delete(name)));
  if (!wasCached || pageStore.getState().present) return;
  const way = { key: 'offline.reload', go: () => window.location.reload() };
  showNotice({ key: 'offline.gone', values: {}, tone: 'info', way, isPageWide: true });
}

export async function enableOfflineCaching(): Promise<void> {
  const serviceWorker = getServiceWorkerContainerIfEnabled();
  if (serviceWorker === null) return;
  if (await isAppGoneFromHost()) return deleteOfflineCopy(serviceWorker);
  let registration: ServiceWorkerRegistration | undefined;
  // Posts a message to the newest service worker, because Chromium can leave an installed worker
  // waiting for minutes despite `skipWaiting`.
  const postToWorker = (message: ServiceWorkerRequest): void =>
    (registration?.waiting ?? serviceWorker.controller)?.postMessage(message);
  serviceWorker.addEventListener('message', ({ data }: MessageEvent<ServiceWorkerReply>) => {
    if (data === 'taken') window.location.reload();
    // Do not interrupt a presentation. The update is offered again on the next page load.
    else if (!pageStore.getState().present) {
      const way = { key: 'offline.take', go: () => postToWorker('take') };
      showNotice({ key: 'offline.newer', values: {}, tone: 'info', way, isPageWide: true });
    }
  });
  const script = getTrustedScriptUrl('offline');
  try {
    registration = await serviceWorker.register(script);
    const askWhenInstalled = (): void =>
      registration?.installing?.addEventListener(
        'statechange',
        () => postToWorker('isThereNewer'),
        {
          once: true,
        },
      );
    registration.addEventListener('updatefound', askWhenInstalled);
    askWhenInstalled();
    postToWorker('isThereNewer');
    await registration.update();
  } catch {
    // Either the browser blocks storage, as in private mode, or there is no network to check for
    // updates.
  }
}
