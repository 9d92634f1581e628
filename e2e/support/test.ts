/**
 * The `test` and `expect` that all browser tests use. A test fails on any CSP violation, uncaught
 * error, console error or cross-origin request in its browser context. List expected errors with
 * `test.use({ tolerated: [/refused to/i] })`.
 */
import type { Browser, BrowserContext, Page } from 'playwright/test';
import { test as base, expect as slowly } from 'playwright/test';

/** Most conditions become true within a frame or two, so poll faster than Playwright's default. */
const LOOKS_MS = [10, 20, 40, 80, 160];

export const expect = Object.assign(slowly.configure({}), {
  poll: ((look, options = {}) =>
    slowly.poll(look, {
      intervals: LOOKS_MS,
      ...(typeof options === 'string' ? { message: options } : options),
    })) satisfies typeof slowly.poll as typeof slowly.poll,
});

/** Tags a test that only the deep test run includes. */
export const SLOW = { tag: '@slow' };

/**
 * Tags a test that is too long for `npm test` but has no quicker equivalent, so `test:slice` always
 * runs it.
 */
export const LONG = { tag: '@long' };

/** Tags all but one variant of a parameterized test as slow. */
export const slowUnless = (stays: boolean): { readonly tag?: string } => (stays ? {} : SLOW);

export interface Guard {
  /**
   * Gives the test its own browser context. Needed for permanent changes such as installing a fake
   * clock.
   */
  readonly alone: boolean;
  /** Speeds up playback and animations by this factor. */
  readonly hurry: number;
  /**
   * If false, idle callbacks run only at their timeout, which delays prefetching as long as
   * possible.
   */
  readonly rests: boolean;
  /** Patterns for the errors that this test causes on purpose. */
  readonly tolerated: readonly RegExp[];
  /** The errors seen so far, one line each. */
  readonly troubles: readonly string[];
  /** A key made from the test's context options. Tests with the same key share a context. */
  readonly looks: string;
}

/** A browser context that is reused across tests to save startup time. */
interface Kept {
  readonly context: BrowserContext;
  /**
   * A page that stays on the app's origin to keep the renderer process alive. Null for an isolated
   * context.
   */
  readonly keeper: Page | null;
  /** The error list of the running test. */
  troubles: string[];
}

/** URL schemes that do not use the network. */
const LOCAL = /^(about|blob|data):/;

export const test = base.extend<Guard, { readonly kept: Map<string, Kept> }>({
  alone: [false, { option: true }],
  hurry: [1, { option: true }],
  rests: [true, { option: true }],
  tolerated: [[], { option: true }],

  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of the fixtures from this pattern
  troubles: async ({}, use) => {
    await use([]);
  },

  kept: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of the fixtures from this pattern
    async ({}, use) => {
      const kept = new Map<string, Kept>();
      await use(kept);
      for (const { context } of kept.values()) await context.close();
    },
    { scope: 'worker' },
  ],

  looks: async (
    { viewport, isMobile, hasTouch, colorScheme, reducedMotion, contextOptions },
    use,
  ) => {
    const all = [viewport, isMobile, hasTouch, colorScheme, reducedMotion, contextOptions];
    await use(JSON.stringify(all));
  },

  context: async (
    { browser, kept, looks, alone, baseURL, hurry, rests, troubles, tolerated },
    use,
  ) => {
    const key = `${hurry} ${rests} ${looks}`;
    const one =
      (alone ? undefined : kept.get(key)) ??
      (await newContext(browser, baseURL, { hurry, rests }, !alone));
    if (!alone) kept.set(key, one);
    const seen = troubles as string[];
    one.troubles = seen;
    await use(one.context);
    if (alone) await one.context.close();
    else await leaveNothing(one);
    const unexpected = seen.filter((line) => !tolerated.some((pattern) => pattern.test(line)));
    slowly(unexpected, 'nothing is refused, thrown, logged as an error or sent away').toEqual([]);
  },
});

async function newContext(
  browser: Browser,
  baseURL = '',
  { hurry, rests }: Pick<Guard, 'hurry' | 'rests'>,
  outlives: boolean,
): Promise<Kept> {
  // Playwright applies the current test's options to the new context.
  const context = await browser.newContext();
  const keeper = outlives ? await context.newPage() : null;
  await keeper?.goto(new URL('favicon.svg', baseURL).href);
  const one: Kept = { context, keeper, troubles: [] };
  await watch(context, new URL(baseURL).origin, (trouble) => one.troubles.push(trouble));
  await context.addInitScript(hurryPage, hurry);
  if (!rests) await context.addInitScript(neverIdle);
  return one;
}

/** Closes pages and clears storage and permissions for the next test. */
async function leaveNothing({ context, keeper }: Kept): Promise<void> {
  for (const page of context.pages()) if (page !== keeper) await page.close();
  await keeper?.evaluate(() => localStorage.clear());
  await context.clearPermissions();
}

/**
 * Runs in the page. Speeds up frame timestamps and timeouts between 0.6 and 3 s. Shorter timeouts
 * belong to gestures and longer ones give reading time, so both are unchanged.
 */
function hurryPage(times: number): void {
  const frame = window.requestAnimationFrame.bind(window);
  window.requestAnimationFrame = (callback) => frame((ms) => callback(ms * times));
  const timer = window.setTimeout.bind(window) as (...given: unknown[]) => number;
  const sooner = (callback: unknown, ms = 0, ...given: unknown[]): number =>
    timer(callback, ms > 600 && ms < 3000 ? ms / times : ms, ...given);
  window.setTimeout = sooner as typeof window.setTimeout;
}

/** Runs in the page. Makes each idle callback wait for its full timeout. */
function neverIdle(): void {
  const deadline = { didTimeout: true, timeRemaining: () => 0 };
  window.requestIdleCallback = (callback, options) =>
    window.setTimeout(() => callback(deadline), options?.timeout);
}

async function watch(
  context: BrowserContext,
  origin: string,
  tell: (trouble: string) => void,
): Promise<void> {
  context.on('weberror', (problem) => tell(`uncaught: ${String(problem.error())}`));
  context.on('console', (message) => {
    if (message.type() === 'error') tell(`console: ${message.text()}`);
  });
  context.on('request', (request) => {
    const url = request.url();
    if (!LOCAL.test(url) && new URL(url).origin !== origin) tell(`request left: ${url}`);
  });
  await context.exposeBinding('reportViolation', (_, line: string) => {
    tell(`policy: ${line}`);
  });
  await context.addInitScript(() => {
    const report = (window as unknown as { reportViolation: (line: string) => void })
      .reportViolation;
    document.addEventListener('securitypolicyviolation', (event) => {
      report(`${event.effectiveDirective} refused ${event.blockedURI} ${event.sample}`);
    });
  });
}
