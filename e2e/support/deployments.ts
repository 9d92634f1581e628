/** Visits a site that caches itself, and replaces it with another build. */
import { readFileSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright/test';
import { ConclavePage } from './conclavePageObject';
import { expect } from './playwrightFixtures';
import type { TestSite } from './testServers';

/** Uses a subdomain, because the page does not cache itself on plain localhost. */
export const getSiteUrl = ({ port }: TestSite): string => `http://site.localhost:${port}/`;

/** Opens the page and waits until the service worker has cached it. */
export async function visit(page: Page, site: TestSite, query = ''): Promise<ConclavePage> {
  const conclave = new ConclavePage(page);
  // With reduced motion the run starts paused, which leaves the CPU to the service worker.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(getSiteUrl(site) + query);
  await expect(conclave.nodes.first()).toBeVisible();
  await expect
    .poll(() => page.evaluate(() => navigator.serviceWorker.controller?.state))
    .toBe('activated');
  return conclave;
}

/** Only the build of `deployNewVersion` has this scenario. */
export const NEW_SCENARIO = 'bully/added';

/** Simulates a new build by renaming one scenario, every asset, and all references to them. */
export function deployNewVersion({ folder }: TestSite): void {
  const assets = new Set(readdirSync(join(folder, 'assets')));
  const renamed = (name: string): string => name.replace(/\.(?=\w+$)/, '-new.');
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    if (!/\.(js|css|html)$/.test(name)) continue;
    const file = join(folder, name);
    const text = readFileSync(file, 'utf8').replaceAll(/[\w.-]+\.(?:js|css|woff2|bin)\b/g, (word) =>
      assets.has(word) ? renamed(word) : word,
    );
    writeFileSync(
      file,
      text
        .replaceAll('bully/cs425', NEW_SCENARIO)
        .replace(/^self\.VERSION = \{"name":"\w+"/, 'self.VERSION = {"name":"new"'),
    );
  }
  for (const name of assets) {
    renameSync(join(folder, 'assets', name), join(folder, 'assets', renamed(name)));
  }
}

const isNewVersionCached = (page: Page): Promise<boolean> =>
  page.evaluate(async () => {
    const { scope, installing } = await navigator.serviceWorker.ready;
    const cacheName = `conclave ${scope} new`;
    return !installing && (await caches.match('index.html', { cacheName })) !== undefined;
  });

const isWorkerWaiting = (page: Page): Promise<boolean> =>
  page.evaluate(async () => (await navigator.serviceWorker.ready).waiting !== null);

/**
 * Waits until the new build is available offline, and its service worker has replaced the old one.
 * With a debugger attached, Chromium does not stop an idle worker. It stops it during the next page
 * load instead, which then never finishes.
 */
export async function waitForNewWorker(page: Page): Promise<void> {
  await expect.poll(() => isNewVersionCached(page)).toBe(true);
  const session = await page.context().newCDPSession(page);
  await session.send('ServiceWorker.enable');
  await expect(async () => {
    if (await isWorkerWaiting(page)) await session.send('ServiceWorker.stopAllWorkers');
    expect(await isWorkerWaiting(page)).toBe(false);
  }).toPass();
  await session.detach();
}
