/**
 * Switches an open page to the version that the host has now.
 * A chunk that is missing after a deployment causes one reload, and so does a link that fails while
 * the host has another version.
 */
import { offlineTexts } from '../../../i18n/en/offline';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { createStoredText } from '../../lib/storedStore';
import { isScormPackage } from '../../lib/detectHosting';
import { findEntryScript } from '../../lib/offline/entryScript';
import { findOwnEntryScript } from '../../lib/offline/serviceWorkerSupport';
import { showNotice } from '../stores/noticeStore';

registerUiTranslations(offlineTexts);

/** Returns this page's entry script if the host has another one. */
async function findOutdatedScript(): Promise<string | null> {
  const own = findOwnEntryScript();
  if (own === null || isScormPackage) return null;
  const page = await fetch(window.location.href, { cache: 'no-cache' })
    .then((response) => (response.ok ? response.text() : ''))
    // Without a connection, there is no other version to switch to.
    .catch(() => '');
  return (findEntryScript(page) ?? own) === own ? null : own;
}

function showUpdateNotice(): void {
  const way = { key: 'offline.take', go: () => window.location.reload() };
  showNotice({ key: 'offline.newer', values: {}, tone: 'info', way, isPageWide: true });
}

/** `isBusy` says whether a notice would interrupt the user. */
export async function offerUpdate(isBusy: () => boolean): Promise<void> {
  if ((await findOutdatedScript()) !== null && !isBusy()) showUpdateNotice();
}

/** Call when this version cannot open what the URL names. A newer one may. */
export async function reloadIfOutdated(): Promise<void> {
  const { href } = window.location;
  const own = await findOutdatedScript();
  if (own === null) return;
  // A slow host can make the reload bring the same version again, which must not start a loop.
  const outdated = createStoredText('outdated', 'tab');
  const mayReload = window.location.href === href && outdated.read() !== own;
  if (mayReload && outdated.save(own)) window.location.reload();
  else showUpdateNotice();
}
