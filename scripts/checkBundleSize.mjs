/**
 * `npm run size`: measures the gzipped size of all scripts that the browser requests before the first animation
 * frame, and fails if it exceeds the budget. The page marks that frame with `data-moving="true"` on its root element.
 * Scripts that are prefetched later do not count.
 */
import './lib/checkNodeVersion.mjs';
import { gzipSync } from 'node:zlib';

const BUDGET_BYTES = 350_000;

const TIMEOUT_MS = 120_000;

const { LOOPBACK, ROOT, buildIfStale } = await import('./lib/project.mjs');
const { LAUNCH_ARGS, ensureBrowser } = await import('./lib/findBrowser.mjs');
const { chromium } = await import('playwright');
const { preview } = await import('vite');

/** @typedef {{ name: string, startedMs: number, gzip: number, raw: number }} Script */

/** An init script that records when the animation starts. */
function recordAnimationStart() {
  const recordOnce = () => {
    const { dataset } = document.documentElement;
    if (dataset['moving'] !== 'true' || dataset['movingAt']) return;
    dataset['movingAt'] = String(performance.timeOrigin + performance.now());
  };
  // Observe the document, because the root element does not exist yet.
  new MutationObserver(recordOnce).observe(document, {
    attributeFilter: ['data-moving'],
    subtree: true,
  });
}

/**
 * @param {string} url
 * @returns {Promise<Script[]>} the scripts requested before the animation started
 */
async function measureFirstLoad(url) {
  const browser = await chromium.launch({
    executablePath: await ensureBrowser(),
    args: LAUNCH_ARGS,
  });
  try {
    const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
    /** @type {Promise<Script>[]} */
    const scripts = [];
    let hasStarted = false;
    context.on('response', (response) => {
      // Later responses do not count, and closing the browser may abort them.
      if (hasStarted) return;
      const type = response.headers()['content-type'] ?? '';
      if (/javascript|wasm/.test(type)) scripts.push(measureScript(response));
    });
    await context.addInitScript(recordAnimationStart);
    const page = await context.newPage();
    await page.goto(url, { timeout: TIMEOUT_MS });
    const moving = page.locator('html[data-moving-at]');
    await moving.waitFor({ state: 'attached', timeout: TIMEOUT_MS }).catch(() => {
      throw new Error(
        `The page did not start animating within ${TIMEOUT_MS / 1000} s (data-moving="true").`,
      );
    });
    hasStarted = true;
    const animationStartMs = Number(await moving.getAttribute('data-moving-at'));
    const all = await Promise.all(scripts);
    return all.filter(({ startedMs }) => startedMs <= animationStartMs);
  } finally {
    await browser.close();
  }
}

/**
 * @param {import('playwright').Response} response
 * @returns {Promise<Script>}
 */
async function measureScript(response) {
  const body = await response.body();
  return {
    name: new URL(response.url()).pathname,
    startedMs: response.request().timing().startTime,
    gzip: gzipSync(body, { level: 9 }).length,
    raw: body.length,
  };
}

/** @param {number} bytes */
const formatKilobytes = (bytes) => `${(bytes / 1000).toFixed(1).padStart(8)} kB`;

/** @param {Script[]} scripts */
function printSizes(scripts) {
  for (const { name, gzip, raw } of scripts.toSorted((a, b) => b.gzip - a.gzip)) {
    console.log(`${formatKilobytes(gzip)} ${formatKilobytes(raw)}  ${name}`);
  }
  const gzip = scripts.reduce((sum, script) => sum + script.gzip, 0);
  const raw = scripts.reduce((sum, script) => sum + script.raw, 0);
  console.log(
    `${formatKilobytes(gzip)} ${formatKilobytes(raw)}  first load (gzip, raw); the budget is ${formatKilobytes(BUDGET_BYTES).trim()}`,
  );
  return gzip;
}

try {
  await buildIfStale();
  const server = await preview({
    root: ROOT,
    logLevel: 'error',
    preview: { host: LOOPBACK, port: 0, strictPort: false, open: false },
  });
  try {
    const address = server.httpServer.address();
    const port = typeof address === 'object' ? address?.port : undefined;
    const scripts = await measureFirstLoad(`http://${LOOPBACK}:${port}/`);
    if (printSizes(scripts) > BUDGET_BYTES) {
      console.log(
        'The first load exceeds the budget. Lazy-load code that the first frame does not need.',
      );
      process.exitCode = 1;
    }
  } finally {
    await server.close();
  }
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
