/** The page object for e2e/stages, a test-only page that shows two clusters. */
import { readFile } from 'node:fs/promises';
import { extname, join } from 'node:path';
import type { Locator, Page } from 'playwright/test';
import { createPythonPlugin } from '../../scripts/lib/pythonPlugin.mjs';
import { parseNodeIdFromAriaLabel } from './conclavePageObject';

const ROOT = join(import.meta.dirname, '../..');
const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
};

/** Builds the page into `folder` and opens it. */
export async function openTwoClusters(page: Page, folder: string): Promise<void> {
  const { build } = await import('vite');
  await build({
    root: join(ROOT, 'e2e/stages'),
    configFile: false,
    base: './',
    logLevel: 'error',
    plugins: [createPythonPlugin()],
    worker: { format: 'es', plugins: () => [createPythonPlugin()] },
    build: { outDir: folder, emptyOutDir: true, modulePreload: { polyfill: false } },
  });
  await page.route('**/stages/**', async (route) => {
    const { pathname } = new URL(route.request().url());
    const body = await readFile(join(folder, pathname.slice('/stages/'.length)));
    await route.fulfill({ body, contentType: CONTENT_TYPES[extname(pathname)] ?? 'font/woff2' });
  });
  await page.goto('./stages/index.html');
}

/** Returns the leaders of the two simulations, without looking at what is drawn. */
export function getSimulatedLeaders(page: Page): Promise<unknown> {
  return page.evaluate(() => Reflect.get(window, 'leaders')());
}

/** One of the two clusters, with its controls. */
export class ClusterSide {
  readonly nodes: Locator;
  readonly clock: Locator;
  readonly play: Locator;
  readonly pause: Locator;
  readonly resetZoom: Locator;
  readonly moveWithArrowKeys: Locator;
  private readonly region: Locator;

  constructor(
    page: Page,
    readonly algorithm: 'raft' | 'bully',
  ) {
    this.region = page.getByRole('region', { name: algorithm });
    this.nodes = this.region.getByRole('group', { name: 'Cluster view' }).getByRole('button');
    this.clock = this.region.locator('[data-clock]');
    this.play = this.region.getByRole('button', { name: 'Play', exact: true });
    this.pause = this.region.getByRole('button', { name: 'Pause', exact: true });
    this.resetZoom = this.region.getByRole('button', { name: 'Reset zoom' });
    this.moveWithArrowKeys = this.region.getByRole('menuitem', { name: /^Move with arrow keys/ });
  }

  node(id: string): Locator {
    return this.region.getByRole('button', { name: new RegExp(`^${id}:`) });
  }

  toolbar(id: string): Locator {
    return this.region.getByRole('toolbar', { name: `Actions for ${id}` });
  }

  async crash(id: string): Promise<void> {
    await this.node(id).click();
    await this.toolbar(id).getByRole('button', { name: 'Crash' }).click();
  }

  async getDrawnLeaders(): Promise<string> {
    const leaders = this.region.getByRole('button', { name: /is the leader/ });
    const names = await leaders.evaluateAll((all) => all.map((node) => node.ariaLabel));
    return names.map(parseNodeIdFromAriaLabel).join(' ');
  }

  getMarkup(): Promise<string> {
    return this.region.evaluate((region) => new XMLSerializer().serializeToString(region));
  }
}
