/** Playwright's global setup: serves `dist` like `npm start`, on a port that the system assigns. */
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { LOOPBACK, ROOT } from '../../scripts/lib/project.mjs';
import { serve } from '../../scripts/lib/staticServer.mjs';

// oxlint-disable-next-line conclave/no-restricted-syntax -- Playwright calls the default export
export default async function serveBuiltApp(): Promise<() => void> {
  const server = await serve(join(ROOT, 'dist'), { host: LOOPBACK, port: 0 });
  // Workers start later, and read the configuration again.
  process.env['E2E_URL'] = `http://${LOOPBACK}:${(server.address() as AddressInfo).port}/`;
  return () => void server.close();
}
