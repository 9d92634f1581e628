/** Finds the published measurements that an algorithm declares, to compare with a parameter sweep. */
import type { Json, PublishedCurve } from '../engine/protocol';
import { findModuleByFolderId } from '../lib/findGlobbedModule';
import type { Scenario } from '../scenario/types';

const files = import.meta.glob<{ readonly publishedCurves: readonly PublishedCurve[] }>(
  '../algorithms/*/presentation/publishedCurves.ts',
  { eager: true },
);

/** Returns the curves that apply to a sweep of this scenario over the parameter `over`. */
export function findPublishedReferenceCurves(
  { algorithm }: Scenario,
  over: string,
): readonly PublishedCurve[] {
  const curves = findModuleByFolderId(files, algorithm)?.publishedCurves ?? [];
  return curves.filter(({ param }) => param === over);
}

/** Returns the curve's value for a swept value, or null if the curve has none. */
export function getCurveValue({ points }: PublishedCurve, swept: Json): number | null {
  return points.find(({ at }) => JSON.stringify(at) === JSON.stringify(swept))?.value ?? null;
}
