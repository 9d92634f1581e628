/**
 * Measures page load: the time to interactive relative to a minimal React page, the time to open
 * the scenario list, and layout shifts. `npm run size` checks the size of the download.
 */
import type { Browser, Page } from 'playwright/test';
import { preview } from 'vite';
import { ConclavePage } from '../support/conclavePageObject';
import { LearnPage, TeachPage } from '../support/learnPageObject';
import { Library } from '../support/libraryPageObject';
import { expect, test } from '../support/playwrightFixtures';
import { StepsPage } from '../support/stepsPageObject';
import { buildBaselinePage } from './baselinePage';
import { openForPlayback } from './frameTiming';
import { median, reportResult } from './report';

const LOADS = 9;
/**
 * The limit is 1% of the layout shift score that Web Vitals rates as good. A digit that changes
 * width passes, but a panel that jumps fails.
 */
const MAX_LAYOUT_SHIFT = 0.001;
const MAX_BASELINE_RATIO = 5;
const MAX_LIST_SCRIPTS = 10;

/**
 * Injected before the page's scripts. Clicks Pause until the page responds, and records the time.
 */
function recordFirstResponse(): void {
  const press = (): void => {
    const { body } = document;
    const button = body?.querySelector<HTMLElement>('button[aria-label="Pause"]');
    if (body?.querySelector('button[aria-label="Play"]')) {
      requestAnimationFrame(() => {
        document.documentElement.dataset['answeredMs'] = String(performance.now());
      });
      return;
    }
    button?.click();
    next.port2.postMessage(null);
  };
  const next = new MessageChannel();
  next.port1.onmessage = press;
  // Wait for the button instead of polling, which would take CPU time from the page being measured.
  new MutationObserver((_, watch) => {
    if (document.querySelector('button[aria-label="Pause"]') === null) return;
    watch.disconnect();
    press();
  }).observe(document, { childList: true, subtree: true });
}

/**
 * Returns the time from the start of an uncached load to the first frame after the page responds to
 * a click.
 */
async function measureTimeToInteractive(browser: Browser, url: string): Promise<number> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  try {
    const page = await context.newPage();
    await page.addInitScript(recordFirstResponse);
    await page.goto(url);
    const answered = page.locator('html[data-answered-ms]');
    await answered.waitFor({ state: 'attached', timeout: 30_000 });
    return Number(await answered.getAttribute('data-answered-ms'));
  } finally {
    await context.close();
  }
}

/** Starts a preview server, so that both pages are served in the same way. */
async function serve(root: string): Promise<{ readonly url: string; close(): Promise<void> }> {
  const server = await preview({
    root,
    configFile: false,
    logLevel: 'error',
    preview: { host: '127.0.0.1', port: 0, open: false },
  });
  const address = server.httpServer.address();
  const port = typeof address === 'object' ? address?.port : undefined;
  return { url: `http://127.0.0.1:${port}/`, close: () => server.close() };
}

test('time to interactive stays within budget relative to a minimal React page', async ({
  browser,
}, info) => {
  const bare = await serve(await buildBaselinePage(info.outputPath()));
  const ours = await serve(process.cwd());
  try {
    const times = { bare: [] as number[], ours: [] as number[] };
    // The first load of each page only warms the disk cache.
    for (let load = -1; load < LOADS; load += 1) {
      const [one, other] = [
        await measureTimeToInteractive(browser, bare.url),
        await measureTimeToInteractive(browser, ours.url),
      ];
      if (load >= 0) {
        times.bare.push(one);
        times.ours.push(other);
      }
    }
    const [baselineMs, appMs] = [median(times.bare), median(times.ours)];
    const ratio = appMs / baselineMs;
    reportResult('load/interactive, bare React', baselineMs, 'ms');
    reportResult('load/interactive, Conclave', appMs, 'ms');
    reportResult('load/ratio to bare React', ratio, '', MAX_BASELINE_RATIO);
  } finally {
    await Promise.all([bare.close(), ours.close()]);
  }
});

type OpenList = (conclave: ConclavePage) => Promise<unknown>;

const LISTS: Readonly<Record<string, OpenList>> = {
  'scenario list': (conclave) => new Library(conclave).open(),
  Learn: (conclave) => new LearnPage(conclave).open(),
  Teach: (conclave) => new TeachPage(conclave).open(),
};

/** Opens a list in an uncached page that prefetches nothing. */
async function measureList(browser: Browser, url: string, open: OpenList) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  try {
    const page = await context.newPage();
    await page.addInitScript(() => void (window.requestIdleCallback = () => 0));
    await page.addInitScript(recordFirstResponse);
    await page.goto(url);
    // The inspector is the last part of the first screen to load.
    await page.getByRole('tabpanel').waitFor();
    const firstMs = Number(
      await page.locator('html[data-answered-ms]').getAttribute('data-answered-ms'),
    );
    let scripts = 0;
    page.on('request', (request) => (scripts += Number(request.url().endsWith('.js'))));
    const fromMs = performance.now();
    await open(new ConclavePage(page));
    const ratio = (performance.now() - fromMs) / firstMs;
    await page.locator('.thumbnail[data-state="drawn"]').first().waitFor();
    return { ratio, scripts };
  } finally {
    await context.close();
  }
}

for (const [name, open] of Object.entries(LISTS)) {
  test(`${name} is compared with the first screen`, async ({ browser, baseURL }) => {
    const loads = [];
    for (let load = 0; load < 5; load += 1) loads.push(await measureList(browser, baseURL!, open));
    const ratio = median(loads.map((load) => load.ratio));
    const scripts = median(loads.map((load) => load.scripts));
    reportResult(`${name}/ratio to first screen`, ratio, '', 1);
    reportResult(`${name}/scripts`, scripts, '', MAX_LIST_SCRIPTS);
  });
}

interface Shift {
  readonly value: number;
  readonly asked: boolean;
  /** The class names of the elements that moved. */
  readonly what: string;
}

/** Records every layout shift from page load onward. */
async function recordLayoutShifts(page: Page): Promise<() => Promise<readonly Shift[]>> {
  await page.addInitScript(() => {
    const shifts: Shift[] = [];
    Object.assign(window, { shifts });
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries()) {
        const { value, hadRecentInput, sources } = entry as PerformanceEntry & {
          readonly value: number;
          readonly hadRecentInput: boolean;
          readonly sources: readonly { readonly node: Node | null }[];
        };
        const around = sources.map(({ node }) =>
          node instanceof Element ? node : node?.parentElement,
        );
        // Ignore layout shifts of visually hidden elements, because users cannot see them.
        if (around.every((element) => element?.closest('.visually-hidden'))) continue;
        const names = around.map((element) => element?.getAttribute('class') || element?.tagName);
        shifts.push({ value, asked: hadRecentInput, what: names.join(', ') });
      }
    }).observe({ type: 'layout-shift', buffered: true });
  });
  return () => page.evaluate(() => (window as unknown as { shifts: Shift[] }).shifts.splice(0));
}

/** Reports the layout shifts that were not caused by user input. */
function reportLayoutShifts(id: string, shifts: readonly Shift[]): void {
  const unexpected = shifts.filter(({ asked }) => !asked);
  const total = unexpected.reduce((all, { value }) => all + value, 0);
  for (const { value, what } of unexpected) console.log(`  ${value.toPrecision(2)} ${what}`);
  reportResult(id, total, '', MAX_LAYOUT_SHIFT);
}

/** Waits for pending requests and two more frames. */
async function settle(page: Page): Promise<void> {
  await page.waitForLoadState('networkidle');
  await page.evaluate(
    () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
  );
}

test('the layout does not shift after loading', async ({ page }) => {
  const shifts = await recordLayoutShifts(page);
  const conclave = new ConclavePage(page);
  // The run stays paused, because playback changes the caption and the legend on purpose.
  await openForPlayback(page, './');
  await settle(page);
  reportLayoutShifts('layout shift/load', await shifts());
  // A node's own box includes its crown, which may still be landing.
  const getNodePositions = (): Promise<readonly string[]> =>
    conclave.nodes.locator('.node-disc').evaluateAll((all) =>
      all.map((node) => {
        const { x, y } = node.getBoundingClientRect();
        return `${Math.round(x)} ${Math.round(y)}`;
      }),
    );
  const before = await getNodePositions();
  expect(before).toHaveLength(5);
  await conclave.openPanel('Node');
  await expect(conclave.details.getByRole('tabpanel')).toBeVisible();
  await settle(page);
  reportLayoutShifts('layout shift/panel changes', await shifts());
  const after = await getNodePositions();
  const moved = after.filter((place, index) => place !== before[index]).length;
  await new StepsPage(conclave).open();
  await settle(page);
  reportLayoutShifts('layout shift/Steps open', await shifts());
  reportResult('layout shift/nodes moved by the panel', moved, '', 0);
});
