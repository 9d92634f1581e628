/**
 * A part of the page that loads on first use. Unlike React's own `lazy` it can be tried again: a part
 * that failed to load stays failed until `tryFailedParts` is called, which is what "try again" does.
 */
import type { ComponentType, ReactNode } from 'react';
import { createElement, use } from 'react';
import { createStore } from 'zustand/vanilla';
import { reloadOnce } from '../lib/staleParts';

/**
 * Raised with every part that has come. What React tries again by itself gives way to every other change, so on a slow
 * machine a sheet would not open while the run plays: who shows one looks here.
 */
export const arrivals = createStore<{ readonly count: number }>(() => ({ count: 0 }));

const failed = new Set<() => void>();

/** Lets every part that could not be loaded be asked for anew. */
export function tryFailedParts(): void {
  for (const forget of failed) forget();
  failed.clear();
}

/** The component that `load` brings, shown inside a Suspense and an ErrorFence. */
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
