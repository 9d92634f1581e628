/** The `Suspense` boundary for lazy components. */
import type { ReactNode } from 'react';
import { Suspense } from 'react';
import { useStore } from 'zustand';
import { lazyLoadStore } from './createLazyComponent';

interface Props {
  readonly fallback?: ReactNode;
  readonly children: ReactNode;
}

/**
 * Renders again as soon as a component has loaded. React itself retries at low priority, so on a slow
 * machine the component would never appear during playback.
 */
export function LazyBoundary({ fallback = null, children }: Props): ReactNode {
  useStore(lazyLoadStore);
  return <Suspense fallback={fallback}>{children}</Suspense>;
}
