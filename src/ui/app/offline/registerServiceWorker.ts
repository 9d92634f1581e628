/** Registers the service worker that caches the app for offline use, and offers a newer version to an open page. */
import { offerUpdate } from '../../state/actions/updateActions';
import { showNotice } from '../../state/stores/noticeStore';
import { offlineTexts } from '../../../i18n/en/offline';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { getTrustedScriptUrl } from '../../lib/workers/trustedTypesPolicy';
import { isNotFoundResponse } from '../../lib/offline/hostedFileCache';
import { getCacheName } from '../../lib/offline/cacheNames';
import {
  findOwnEntryScript,
  getAppFolderUrl,
  getServiceWorkerContainerIfEnabled,
} from '../../lib/offline/serviceWorkerSupport';
import type { ServiceWorkerRequest } from './worker';
import { isPresenting } from '../../state/stores/presentationStore';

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
  if (!wasCached || isPresenting()) return;
  const way = { key: 'offline.reload', go: () => window.location.reload() };
  showNotice({ key: 'offline.gone', values: {}, tone: 'info', way, isPageWide: true });
}

export async function enableOfflineCaching(): Promise<void> {
  const serviceWorker = getServiceWorkerContainerIfEnabled();
  if (serviceWorker === null) return;
  if (await isAppGoneFromHost()) return deleteOfflineCopy(serviceWorker);
  serviceWorker.controller?.postMessage({
    script: findOwnEntryScript(),
  } satisfies ServiceWorkerRequest);
  try {
    const registration = await serviceWorker.register(getTrustedScriptUrl('offline'));
    // A request at the end of the installation would restart the old worker, and Chromium would then keep it for minutes.
    registration.addEventListener('updatefound', () => void offerUpdate(isPresenting));
    if (registration.installing) void offerUpdate(isPresenting);
    await registration.update();
  } catch {
    // Either the browser blocks storage, as in private mode, or there is no network to check for
    // updates.
  }
}
