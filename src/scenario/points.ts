/**
 * What the examples of each algorithm and workload are there to show. It stands in a file of its own in
 * their folders, because only the library needs it.
 */
import { findInFolder } from '../lib/findInFolder';
import type { Point, Points } from './types';

const files = import.meta.glob<{ readonly points: Points }>(
  '../{algorithms,workloads}/*/highlights.ts',
  { eager: true },
);

/** The points of the examples in the folder `owner`: an algorithm, or a workload. */
export function pointsOf(owner: string): Points {
  return findInFolder(files, owner)?.points ?? {};
}

/** An example with its point, where it has one. */
export function pointOf(owner: string, example: string): { readonly point?: Point } {
  const point = pointsOf(owner)[example];
  return point === undefined ? {} : { point };
}
