/**
 * Loads the highlights (the event each preset demonstrates) of every algorithm and workload. They
 * are in a separate module in each folder because only the scenario library needs them.
 */
import { findInFolder } from '../lib/findInFolder';
import type { Point, Points } from './types';

const files = import.meta.glob<{ readonly points: Points }>(
  '../{algorithms,workloads}/*/highlights.ts',
  { eager: true },
);

/**
 * Returns the preset highlights of `owner`, which is the folder name of an algorithm or a workload.
 */
export function pointsOf(owner: string): Points {
  return findInFolder(files, owner)?.points ?? {};
}

/**
 * Returns `{ point }` for spreading into a preset's scenario, or an empty object if the preset has
 * no highlight.
 */
export function pointOf(owner: string, example: string): { readonly point?: Point } {
  const point = pointsOf(owner)[example];
  return point === undefined ? {} : { point };
}
