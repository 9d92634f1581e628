/** A `test` with fixtures for local servers, which tests can modify or stop. */
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { RequestListener, Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { once } from 'node:events';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { serve } from '../../scripts/lib/staticServer.mjs';
import { test as base } from './playwrightFixtures';

const LOOPBACK = '127.0.0.1';

export interface TestSite {
  /** The served folder. Tests may modify its files. */
  readonly folder: string;
  readonly port: number;
  /**
   * Makes the server respond with this HTTP status to every request whose path matches. Each call
   * replaces the previous override.
   */
  readonly override: (paths: RegExp, status: number, location?: string) => void;
  readonly close: () => Promise<void>;
}

async function closeServer(server: Server): Promise<void> {
  if (!server.listening) return;
  server.close();
  server.closeAllConnections();
  await once(server, 'close');
}

/** Serves a temporary copy of `dist`. */
async function serveBuiltApp(): Promise<TestSite> {
  const folder = mkdtempSync(join(tmpdir(), 'conclave-site-'));
  cpSync(resolve('dist'), folder, { recursive: true });
  const server = await serve(folder, { host: LOOPBACK, port: 0 });
  const [serveFile] = server.listeners('request') as RequestListener[];
  return {
    folder,
    override: (paths, status, location) => {
      server.removeAllListeners('request').on('request', (request, response) => {
        if (!paths.test(request.url ?? '')) return serveFile?.(request, response);
        const headers = { 'Content-Type': 'text/html', 'Cache-Control': 'no-store' };
        response.writeHead(status, location ? { ...headers, Location: location } : headers);
        response.end(`<p>Status ${status}</p>`);
      });
    },
    port: (server.address() as AddressInfo).port,
    close: async () => {
      await closeServer(server);
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** A third-party site that answers every request with one page. */
export interface OtherSite {
  readonly url: string;
  html: string;
  /** The paths that were requested. */
  readonly requests: readonly string[];
}

export const test = base.extend<{ readonly site: TestSite; readonly otherSite: OtherSite }>({
  site: async ({ context }, use) => {
    const site = await serveBuiltApp();
    await use(site);
    // A page that outlived its server would log failed requests.
    for (const page of context.pages())
      if (page.frames().some((frame) => frame.url().includes(`:${site.port}/`))) await page.close();
    await site.close();
  },

  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of the fixtures from this pattern
  otherSite: async ({}, use) => {
    const server = createServer().listen(0, LOOPBACK);
    await once(server, 'listening');
    const url = `http://${LOOPBACK}:${(server.address() as AddressInfo).port}/`;
    const site = { url, html: '', requests: [] as string[] };
    server.on('request', (request, response) => {
      site.requests.push(request.url ?? '');
      response.writeHead(200, { 'Content-Type': 'text/html; charset=utf-8' }).end(site.html);
    });
    await use(site);
    await closeServer(server);
  },
});
