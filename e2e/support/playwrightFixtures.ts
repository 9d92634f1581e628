/**
 * The `test` and `expect` that all browser tests use. A test fails on any CSP violation, uncaught
 * error, console error or cross-origin request in its browser context. List expected errors with
 * `test.use({ tolerated: [/refused to/i] })`.
 */
import type { Browser, BrowserContext, Page } from 'playwright/test';
import { test as base, expect as slowly } from 'playwright/test';
import { speedUpClock } from './speedUpClock';

/** Most conditions become true within a frame or two, so poll faster than Playwright's default. */
const POLL_INTERVALS_MS = [10, 20, 40, 80, 160];

export const expect = Object.assign(slowly.configure({}), {
  poll: ((getValue, options = {}) =>
    slowly.poll(getValue, {
      intervals: POLL_INTERVALS_MS,
      ...(typeof options === 'string' ? { message: options } : options),
    })) satisfies typeof slowly.poll as typeof slowly.poll,
});

/** For an assertion that a notice is gone. It closes by itself after 12 s, so a longer wait would always succeed. */
export const BEFORE_NOTICE_EXPIRES = { timeout: 10_000 };

/** Tags a test that `npm run test:full` runs instead of `npm test`. */
export const FULL = { tag: '@full' };

/** Keeps one variation of a parameterized test in `npm test`, and tags the others `FULL`. */
export const tagFullUnless = (isQuick: boolean): { readonly tag?: string } => (isQuick ? {} : FULL);

/** Options for `test.use`. With reduced motion, runs open paused, so the page draws only when a test acts. */
export const PAUSED = { reducedMotion: 'reduce' } as const;

export interface ConclaveFixtures {
  /**
   * Gives the test its own browser context. A shared one refuses lasting changes, such as a fake
   * clock.
   */
  readonly isolatedContext: boolean;
  /** Speeds up playback and animations by this factor. */
  readonly speedFactor: number;
  /** If false, the page is never idle, so it loads each lazy component on first use. */
  readonly runsIdleCallbacks: boolean;
  /** Patterns for the errors that this test causes on purpose. */
  readonly tolerated: readonly RegExp[];
  /** The errors seen so far, one line each. */
  readonly errors: readonly string[];
  /** A key made from the test's context options. Tests with the same key share a context. */
  readonly looks: string;
}

/** A browser context that is reused across tests to save startup time. */
interface SharedContext {
  readonly context: BrowserContext;
  /**
   * A page that stays open on the app's origin to keep the renderer process alive. Null if the
   * browser context is not shared between tests.
   */
  readonly keeper: Page | null;
  /** The error list of the running test. */
  errors: string[];
}

/** URL schemes that do not use the network. */
const LOCAL_SCHEMES = /^(about|blob|data):/;

export const test = base.extend<ConclaveFixtures, { readonly kept: Map<string, SharedContext> }>({
  isolatedContext: [false, { option: true }],
  speedFactor: [1, { option: true }],
  runsIdleCallbacks: [true, { option: true }],
  tolerated: [[], { option: true }],

  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of the fixtures from this pattern
  errors: async ({}, use) => {
    await use([]);
  },

  kept: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of the fixtures from this pattern
    async ({}, use) => {
      const kept = new Map<string, SharedContext>();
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
    {
      browser,
      kept,
      looks,
      isolatedContext,
      baseURL,
      speedFactor,
      runsIdleCallbacks,
      errors,
      tolerated,
    },
    use,
  ) => {
    const key = `${speedFactor} ${runsIdleCallbacks} ${looks}`;
    const one =
      (isolatedContext ? undefined : kept.get(key)) ??
      (await newContext(browser, baseURL, { speedFactor, runsIdleCallbacks }, !isolatedContext));
    if (!isolatedContext) kept.set(key, one);
    const seen = errors as string[];
    one.errors = seen;
    await use(one.context);
    if (isolatedContext) await one.context.close();
    else await resetContext(one);
    const unexpected = seen.filter((line) => !tolerated.some((pattern) => pattern.test(line)));
    slowly(unexpected, 'nothing is refused, thrown, logged as an error or sent away').toEqual([]);
  },
});

async function newContext(
  browser: Browser,
  baseURL = '',
  { speedFactor, runsIdleCallbacks }: Pick<ConclaveFixtures, 'speedFactor' | 'runsIdleCallbacks'>,
  isShared: boolean,
): Promise<SharedContext> {
  // Playwright applies the current test's options to the new context.
  const context = await browser.newContext();
  const keeper = isShared ? await context.newPage() : null;
  await keeper?.goto(new URL('favicon.svg', baseURL).href);
  const one: SharedContext = { context, keeper, errors: [] };
  await watchForErrors(context, new URL(baseURL).origin, (error) => one.errors.push(error));
  if (speedFactor !== 1) await context.addInitScript(speedUpClock, speedFactor);
  if (!runsIdleCallbacks) await context.addInitScript(disableIdleCallbacks);
  if (isShared) refuseLastingChanges(context);
  return one;
}

/** A fake clock assigns its own function, with which the page would prefetch every chunk while the test waits for one. */
function disableIdleCallbacks(): void {
  Object.defineProperty(window, 'requestIdleCallback', { get: () => () => 0, set: () => {} });
}

/** Such a change would reach the next test of this worker. After a stopped clock, its page would never draw. */
function refuseLastingChanges(context: BrowserContext): void {
  const refuse = (): never => {
    throw new Error('This change would outlast the test. Add test.use({ isolatedContext: true }).');
  };
  Object.assign(context, { addInitScript: refuse, route: refuse, setOffline: refuse });
  Object.assign(context.clock, { install: refuse, pauseAt: refuse });
}

/** Closes pages and clears storage and permissions for the next test. */
async function resetContext({ context, keeper }: SharedContext): Promise<void> {
  for (const page of context.pages()) if (page !== keeper) await page.close();
  await keeper?.evaluate(async () => {
    localStorage.clear();
    for (const { name } of await indexedDB.databases()) indexedDB.deleteDatabase(name!);
  });
  await context.clearPermissions();
}

async function watchForErrors(
  context: BrowserContext,
  origin: string,
  report: (error: string) => void,
): Promise<void> {
  context.on('weberror', (problem) => report(`uncaught: ${String(problem.error())}`));
  context.on('console', (message) => {
    if (message.type() === 'error') report(`console: ${message.text()}`);
  });
  context.on('request', (request) => {
    const url = request.url();
    if (!LOCAL_SCHEMES.test(url) && new URL(url).origin !== origin) report(`request left: ${url}`);
  });
  await context.exposeBinding('reportViolation', (_, line: string) => {
    report(`policy: ${line}`);
  });
  await context.addInitScript(() => {
    const report = (window as unknown as { reportViolation: (line: string) => void })
      .reportViolation;
    document.addEventListener('securitypolicyviolation', (event) => {
      report(`${event.effectiveDirective} refused ${event.blockedURI} ${event.sample}`);
    });
  });
}
