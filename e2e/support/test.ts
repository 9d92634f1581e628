/**
 * The `test` every browser test uses. A test fails when, anywhere in its browser context, the policy
 * was violated, an error was not caught, the console got an error, or a request left the origin.
 * A test that provokes one of these on purpose names it: `test.use({ tolerated: [/refused to/i] })`.
 */
import type { Browser, BrowserContext, Page } from 'playwright/test';
import { test as base, expect as slowly } from 'playwright/test';

/** Most of what is waited for is there within a frame or two, so it is looked at more often than usual. */
const LOOKS_MS = [10, 20, 40, 80, 160];

export const expect = Object.assign(slowly.configure({}), {
  poll: ((look, options = {}) =>
    slowly.poll(look, {
      intervals: LOOKS_MS,
      ...(typeof options === 'string' ? { message: options } : options),
    })) satisfies typeof slowly.poll as typeof slowly.poll,
});

/** Marks a test that `npm test` leaves to the deep ones. */
export const SLOW = { tag: '@slow' };

/** Marks one that takes too long for `npm test` and has no other in its stead: the slice runs it every time. */
export const LONG = { tag: '@long' };

/** Marks it as slow but for the one of several that stays behind. */
export const slowUnless = (stays: boolean): { readonly tag?: string } => (stays ? {} : SLOW);

export interface Guard {
  /**
   * For a test that changes its context for good, as a clock of its own does: it gets one that no other test
   * has.
   */
  readonly alone: boolean;
  /** So many times faster than the wall the page plays and glides: nobody watches. */
  readonly hurry: number;
  /** False: the page is taken for busy, and fetches the parts that nobody asked for as late as it may. */
  readonly rests: boolean;
  /** Descriptions of troubles that this test provokes on purpose. */
  readonly tolerated: readonly RegExp[];
  /** The troubles seen so far, one line each. */
  readonly troubles: readonly string[];
  /** What a test can ask of its context: tests that ask for the same share one. */
  readonly looks: string;
}

/** A context that outlives its tests, so that the browser need not start anew for each of them. */
interface Kept {
  readonly context: BrowserContext;
  /** Stands at our address all the time, which keeps the process of the pages alive; null: none is to be kept. */
  readonly keeper: Page | null;
  /** Where troubles go: to the test that runs. */
  troubles: string[];
}

/** Schemes that reach no network. */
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
  // With all options of the test that asks for it.
  const context = await browser.newContext();
  const keeper = outlives ? await context.newPage() : null;
  await keeper?.goto(new URL('favicon.svg', baseURL).href);
  const one: Kept = { context, keeper, troubles: [] };
  await watch(context, new URL(baseURL).origin, (trouble) => one.troubles.push(trouble));
  await context.addInitScript(hurryPage, hurry);
  if (!rests) await context.addInitScript(neverIdle);
  return one;
}

/** The next test finds it as new. */
async function leaveNothing({ context, keeper }: Kept): Promise<void> {
  for (const page of context.pages()) if (page !== keeper) await page.close();
  await keeper?.evaluate(() => localStorage.clear());
  await context.clearPermissions();
}

/**
 * In the page: frames tell a clock that runs faster, and what waits a second or two comes sooner. Shorter
 * times are those of a hand, longer ones give a person time to read: they stay.
 */
function hurryPage(times: number): void {
  const frame = window.requestAnimationFrame.bind(window);
  window.requestAnimationFrame = (callback) => frame((ms) => callback(ms * times));
  const timer = window.setTimeout.bind(window) as (...given: unknown[]) => number;
  const sooner = (callback: unknown, ms = 0, ...given: unknown[]): number =>
    timer(callback, ms > 600 && ms < 3000 ? ms / times : ms, ...given);
  window.setTimeout = sooner as typeof window.setTimeout;
}

/** In the page: what waits for an idle moment waits as long as it is willing to. */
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
