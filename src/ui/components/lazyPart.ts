/**
 * Components that load on first use. Unlike with `React.lazy`, a failed load can be retried: the
 * "Try again" button calls `resetFailedLazyComponents`.
 */
import type { ComponentType, ReactNode } from 'react';
import { createElement, use } from 'react';
import { createStore } from 'zustand/vanilla';
import { reloadOnce } from '../lib/staleParts';

/**
 * Counts the lazy components that have loaded. Subscribe to force a render: React retries Suspense
 * at low priority, so on a slow machine a dialog would never open during playback.
 */
export const arrivals = createStore<{ readonly count: number }>(() => ({ count: 0 }));

const failed = new Set<() => void>();

/** Makes every component that failed to load try again on its next render. */
export function tryFailedParts(): void {
  for (const forget of failed) forget();
  failed.clear();
}

/**
 * Wraps the component that `load` resolves to. Render it inside `Suspense` and an `ErrorBoundary`.
 */
export function lazyPart<P extends object>(
  load: () => Promise<ComponentType<P>>,
): (props: P) => ReactNode {
  let part: Promise<ComponentType<P>> | null = null;
  let known: ComponentType<P> | null = null;
  const ask = (): Promise<ComponentType<P>> => {
    const asked = load();
    asked.then(
      (component) => {
        known = component;
        arrivals.setState(({ count }) => ({ count: count + 1 }));
      },
      () => {
        failed.add(() => (part = null));
        reloadOnce();
      },
    );
    return asked;
  };
  return function Part(props: P): ReactNode {
    if (known !== null) return createElement(known, props);
    part ??= ask();
    return createElement(use(part), props);
  };
}
